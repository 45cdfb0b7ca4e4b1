"""NetBox's configuration file. The operator sets DATABASE_URL, SESSION_URL and BUCKET_*; the other variables come from app.yaml.

Only SECRET_KEY is set while the image is built, so the others have defaults.
"""
from os import environ
from urllib.parse import urlsplit

from psycopg.conninfo import conninfo_to_dict

ALLOWED_HOSTS = environ.get("ALLOWED_HOSTS", "").split()
SECRET_KEY = environ["SECRET_KEY"]
API_TOKEN_PEPPERS = {1: environ["API_TOKEN_PEPPER"]} if "API_TOKEN_PEPPER" in environ else {}

# NetBox contacts no server on the internet.
ISOLATED_DEPLOYMENT = True
CENSUS_REPORTING_ENABLED = False
COPILOT_ENABLED = False

login = conninfo_to_dict(environ.get("DATABASE_URL", ""))
DATABASES = {
    "default": {
        "NAME": login.pop("dbname", ""),
        # A lost node closes no connections.
        "OPTIONS": {**login, "connect_timeout": 3, "tcp_user_timeout": 10_000, "keepalives_idle": 5, "keepalives_interval": 2},
        "CONN_MAX_AGE": 300,
        # After a failover, a thread would otherwise fail one more request with its old connection.
        "CONN_HEALTH_CHECKS": True,
    },
}

# Clearing the cache empties its whole Redis database, so the jobs need another one.
redis = urlsplit(environ.get("SESSION_URL", ""))
server = {"HOST": redis.hostname or "", "PORT": redis.port or 6379, "PASSWORD": redis.password or ""}
REDIS = {"tasks": server | {"DATABASE": 0}, "caching": server | {"DATABASE": 1}}

bucket = {
    "endpoint_url": environ.get("BUCKET_ENDPOINT"),
    "bucket_name": environ.get("BUCKET_NAME"),
    "region_name": environ.get("BUCKET_REGION"),
    "access_key": environ.get("BUCKET_ACCESS_KEY_ID"),
    "secret_key": environ.get("BUCKET_SECRET_ACCESS_KEY"),
}
STORAGES = {
    "default": {"BACKEND": "storages.backends.s3.S3Storage", "OPTIONS": bucket | {"location": "media"}},
    # A web pod receives a custom script, and a worker runs it.
    "scripts": {"BACKEND": "storages.backends.s3.S3Storage", "OPTIONS": bucket | {"location": "scripts"}},
}

# Without DEBUG, Django only mails its errors.
LOGGING = {
    "version": 1,
    "disable_existing_loggers": False,
    "handlers": {"stderr": {"class": "logging.StreamHandler"}},
    "root": {"handlers": ["stderr"], "level": "WARNING"},
}
