# mypy: allow-untyped-decorators
from django.db import InterfaceError, InternalError, OperationalError
from django.db.models import F, Sum

from words.celery import app
from words.models import Document, Total


# The retries outlast a database failover. A task can therefore run twice, and must be safe to repeat.
# InternalError is the read-only error of a new primary whose promotion has not ended yet.
@app.task(autoretry_for=(InterfaceError, InternalError, OperationalError), max_retries=30, default_retry_delay=2)
def count_words(document_id: int) -> None:
    found = Document.objects.filter(id=document_id)
    found.update(words=len(found.get().text.split()), runs=F("runs") + 1)


@app.task
def update_total() -> None:
    words = Document.objects.aggregate(total=Sum("words", default=0))["total"]
    Total.objects.update_or_create(id=1, defaults={"words": words})
