import os
import threading
from collections.abc import Iterable
from wsgiref.types import StartResponse, WSGIEnvironment

from django.core.wsgi import get_wsgi_application

os.environ.setdefault("DJANGO_SETTINGS_MODULE", "words.settings")

django = get_wsgi_application()
# Fewer than gunicorn's 16 threads. If requests that wait for the database took all of them, every pod would fail its health check.
places = threading.Semaphore(14)


def application(environ: WSGIEnvironment, start_response: StartResponse) -> Iterable[bytes]:
    response: Iterable[bytes] = [b"busy\n"]
    if environ["PATH_INFO"] == "/healthz":
        response = django(environ, start_response)
    elif places.acquire(blocking=False):
        try:
            response = django(environ, start_response)
        finally:
            places.release()
    else:
        start_response("503 Service Unavailable", [("Content-Type", "text/plain"), ("Retry-After", "1")])
    return response
