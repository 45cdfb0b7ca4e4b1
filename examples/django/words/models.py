# mypy: allow-subclassing-any
from django.conf import settings
from django.db import models


class Document(models.Model):
    text = models.TextField()
    words = models.IntegerField(null=True)
    runs = models.IntegerField(default=0)  # how often the task ran for this document


class Total(models.Model):
    """One row, refreshed periodically."""

    words = models.BigIntegerField()


class Order(models.Model):
    user = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.CASCADE)
    item = models.CharField(max_length=100)
