"""The operator sets DATABASE_URL and QUEUE_URL; the other variables come from app.yaml."""
import os

import dj_database_url

SECRET_KEY = os.environ["SECRET_KEY"]
ALLOWED_HOSTS = os.environ["ALLOWED_HOSTS"].split(",")
# TLS ends in front of the pod, so Django does not know that a form came from an HTTPS page.
CSRF_TRUSTED_ORIGINS = [f"https://{host}" for host in ALLOWED_HOSTS]
INSTALLED_APPS = ["django.contrib.auth", "django.contrib.contenttypes", "django.contrib.sessions", "words"]
MIDDLEWARE = [
    "django.contrib.sessions.middleware.SessionMiddleware",
    "django.middleware.common.CommonMiddleware",
    "django.middleware.csrf.CsrfViewMiddleware",
    "django.contrib.auth.middleware.AuthenticationMiddleware",
]
TEMPLATES = [{"BACKEND": "django.template.backends.django.DjangoTemplates", "APP_DIRS": True}]
LOGIN_REDIRECT_URL = "/orders/new"
ROOT_URLCONF = "words.urls"
DEFAULT_AUTO_FIELD = "django.db.models.BigAutoField"
TIME_ZONE = "UTC"

# Without DEBUG, Django only mails errors. This sends them to the pod's log.
LOGGING = {
    "version": 1,
    "disable_existing_loggers": False,
    "handlers": {"console": {"class": "logging.StreamHandler"}},
    "root": {"handlers": ["console"], "level": "WARNING"},
}

# The health check replaces connections that a switchover has closed.
DATABASES = {"default": dj_database_url.config(conn_max_age=60, conn_health_checks=True)}
# A lost node closes no connection. With these options a query fails after about 10 s instead of hanging.
DATABASES["default"].setdefault("OPTIONS", {}).update(
    connect_timeout=3, tcp_user_timeout=10_000, keepalives_idle=5, keepalives_interval=2
)

CELERY_BROKER_URL = os.environ["QUEUE_URL"]
CELERY_BROKER_TRANSPORT_OPTIONS = {"confirm_publish": True, "read_timeout": 15, "write_timeout": 15}
CELERY_BROKER_HEARTBEAT = 10
CELERY_TASK_DEFAULT_QUEUE_TYPE = "quorum"
# A task stays in the queue until it is done, so it survives the loss of its worker.
CELERY_TASK_ACKS_LATE = True
CELERY_TASK_REJECT_ON_WORKER_LOST = True
CELERY_WORKER_PREFETCH_MULTIPLIER = 1
# Remote control uses an exclusive queue, on which a worker dies if it reconnects before the broker has dropped its old connection.
CELERY_WORKER_ENABLE_REMOTE_CONTROL = False
CELERY_BEAT_SCHEDULE = {"total": {"task": "words.tasks.update_total", "schedule": 10}}
