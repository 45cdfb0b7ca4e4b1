# NetBox 4.7 supports Python up to 3.14.
ARG BASE=python:3.14-slim
FROM ${BASE}
ARG NETBOX=4.7.8
RUN useradd --uid 1000 --create-home netbox
WORKDIR /opt/netbox
COPY requirements.txt .
# NetBox asks for the psycopg that is compiled against the system's libpq.
RUN apt-get update \
    && apt-get install -y --no-install-recommends gcc libc6-dev libpq-dev libpq5 \
    && pip install --no-cache-dir "netbox==${NETBOX}" -r requirements.txt \
    && apt-get purge -y --autoremove gcc libc6-dev libpq-dev \
    && rm -rf /var/lib/apt/lists/*
COPY configuration.py conf/
# NetBox loads no settings without a key. This one is not kept.
RUN SECRET_KEY="$(netbox secret-key)" netbox collectstatic --no-input
USER netbox
CMD ["granian", "--interface=wsgi", "--host=0.0.0.0", "--port=8080", "--blocking-threads=4", "--static-path-mount=static", "netbox.wsgi:application"]
