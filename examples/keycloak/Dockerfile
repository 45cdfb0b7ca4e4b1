ARG BUILDER=maven:3.10-eclipse-temurin-25
ARG BASE=eclipse-temurin:25-jre
FROM ${BUILDER} AS download
ARG KEYCLOAK=26.7.3
RUN mvn -B -q dependency:unpack -Dartifact="org.keycloak:keycloak-quarkus-dist:${KEYCLOAK}:tar.gz" -DoutputDirectory=/opt \
    && mv "/opt/keycloak-${KEYCLOAK}" /opt/keycloak

FROM ${BASE}
COPY --from=download --chown=1000:1000 /opt/keycloak /opt/keycloak
WORKDIR /opt/keycloak
USER 1000
RUN bin/kc.sh build --db=postgres --health-enabled=true
CMD ["bin/kc.sh", "start", "--optimized"]
