# mypy: allow-subclassing-any
from django.db import models


class Document(models.Model):
    is_sharded = True

    text = models.TextField()
    words = models.IntegerField(null=True)
    runs = models.IntegerField(default=0)  # how often the task ran for this document


class Total(models.Model):
    """One row, refreshed periodically."""

    words = models.BigIntegerField()
