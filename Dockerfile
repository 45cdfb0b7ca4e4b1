# The images: their program files, the libraries these load, the names of the libraries' packages (for scanners), the time
# zones of schedules and the certificate authorities, nothing else.
#   docker build -t scalableapp-operator:0.9.0 .       the operator, the chaos controller and the probe
#   docker build -t shop:1 --target shop .             the application of the examples
#   docker build -t scalableapp-patroni:0.9.0 --target patroni .    Patroni, pgBackRest, PgBouncer and the exporters
#   docker build -t scalableapp-bucket:0.9.0 --target bucket .      the same with versitygw and restic, for `bucket`
# And for a machine that is not Debian:
#   docker build --target plugin --output . .          ./kubectl-scalableapp, a static program for any Linux
#   docker build -t kubectl-scalableapp --target plugin .    the same as an image, for `docker run` on a Mac
#   docker build -t scalableapp-test --target test .   the sources and what tests/run needs; `docker run scalableapp-test` runs it
# Options, each as --build-arg NAME=VALUE:
#   DEBIAN    a newer Debian 12, or one from a registry of yours
#   SNAPSHOT  URL of a dated snapshot of Debian's archive: every Debian package comes from it, so the build is repeatable
#   MAMBA     an image with /bin/micromamba, which installs GCC, CMake and Python from conda-forge
#   JOBS      compilers at a time. Default: one for each CPU and 2 GB of memory
#   CXXFLAGS  further compiler flags
ARG DEBIAN=debian:bookworm-20261123@sha256:1d04200c2ece1d4d75a2a6f8e11ebce7d86a2ae28b34bb2c9cbb3ee9f4953e75
ARG MAMBA=mambaorg/micromamba:2.9.0
FROM ${MAMBA} AS mamba

FROM ${DEBIAN} AS base
ARG SNAPSHOT
COPY tests/setup/use-snapshot /usr/local/bin/
RUN use-snapshot / "$SNAPSHOT"

FROM base AS compiler
WORKDIR /source
COPY tests/setup tests/setup
RUN tests/setup/install build
COPY --from=mamba /bin/micromamba /usr/local/bin/
COPY tests/cluster/lib/common.sh tests/cluster/lib/conda.sh tests/cluster/lib/
ENV SCALABLEAPP_TOOLCHAIN=/opt/toolchain
RUN tests/setup/toolchain
ENV PATH=/opt/toolchain/gcc/bin:/opt/toolchain/cmake/bin:/opt/toolchain/python/bin:$PATH

FROM compiler AS configured
COPY . .
ARG CXXFLAGS
RUN cmake --preset release -DBUILD_TESTING=OFF

FROM configured AS build
ARG JOBS
RUN cmake --build --preset release --parallel "${JOBS:-$(tests/setup/compile-jobs)}" \
        --target scalableapp-operator scalableapp-chaos scalableapp-probe scalableapp-ledger shop
RUN mkdir -p /image/usr/share && cp -a /usr/share/zoneinfo /image/usr/share/ && \
    bundle() { \
        local folder=$1; shift; \
        mkdir -p "$folder/usr/bin" && cp "$@" "$folder/usr/bin/" && \
        ldd "$folder"/usr/bin/* | grep -oE '/[^ :]+\.so[^ ]*' | sort -u | xargs cp --parents -L -t "$folder" && \
        strip --strip-debug "$folder"/opt/toolchain/gcc/runtime/* && \
        charts/release.d/packages "$folder"; \
    }; \
    bundle /image build/release/operator/scalableapp-operator build/release/chaos/scalableapp-chaos \
        build/release/chaos/scalableapp-probe build/release/chaos/scalableapp-ledger && \
    bundle /shop build/release/examples/shop/shop && \
    for folder in /image /shop; do cp --parents /etc/ssl/certs/ca-certificates.crt "$folder"; done

FROM configured AS plugin-build
ARG JOBS
RUN cmake --build --preset release --parallel "${JOBS:-$(tests/setup/compile-jobs)}" --target kubectl-scalableapp-static

FROM scratch AS plugin
COPY --from=plugin-build /source/build/release/operator/static/kubectl-scalableapp /
USER 65532:65532
ENTRYPOINT ["/kubectl-scalableapp"]

FROM compiler AS test
RUN tests/setup/install test
COPY . .
# The linters ask git which files belong to the project.
RUN git init --quiet --initial-branch=main && git add --all
CMD ["tests/run"]

FROM base AS patroni-build
RUN apt-get update && apt-get install -y --no-install-recommends binutils ca-certificates gcc libc6-dev python3-pip
COPY operator/patroni /source/operator/patroni
COPY tests/cluster/lib/common.sh tests/cluster/lib/images.sh /source/tests/cluster/lib/
COPY tests/cluster/images/debian.sh /source/tests/cluster/images/
RUN /source/operator/patroni/build /image/patroni /image/var/lib/dpkg/status.d && \
    mkdir -p /image/etc && cp /etc/debian_version /etc/os-release /image/etc/

FROM scratch AS patroni
COPY --from=patroni-build /image /
USER 65532:65532
ENTRYPOINT ["/patroni/bin/python3", "-I", "/patroni/lib/install.py"]

FROM base AS bucket-build
RUN apt-get update && apt-get install -y --no-install-recommends binutils ca-certificates golang-go
COPY tests/bundle/store-server /source/tests/bundle/
COPY tests/cluster/lib /source/tests/cluster/lib
COPY tests/cluster/images/bucket-tools tests/cluster/images/debian.sh /source/tests/cluster/images/
RUN SCALABLEAPP_OPTIMIZE=yes /source/tests/cluster/images/bucket-tools /image

FROM patroni AS bucket
COPY --from=bucket-build /image /
ENTRYPOINT ["/bucket/bin/versitygw"]

FROM scratch AS shop
COPY --from=build /shop /
USER 65532:65532
EXPOSE 8080
ENTRYPOINT ["/usr/bin/shop"]

FROM scratch AS operator
COPY --from=build /image /
USER 65532:65532
ENTRYPOINT ["/usr/bin/scalableapp-operator"]
