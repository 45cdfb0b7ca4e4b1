# mypy: allow-subclassing-any
import uuid
from typing import Any

from django.conf import settings
from django.core.cache import cache
from django.db import models, transaction


class Plan(models.Model):
    name = models.CharField(max_length=50, unique=True)
    price = models.PositiveIntegerField(help_text="Cents for each project and day.")

    def __str__(self) -> str:
        return str(self.name)

    def save(self, **options: Any) -> None:
        super().save(**options)
        transaction.on_commit(lambda: cache.delete("pricing"))


class Organization(models.Model):
    name = models.CharField(max_length=100)
    plan = models.ForeignKey(Plan, on_delete=models.PROTECT)
    members = models.ManyToManyField(settings.AUTH_USER_MODEL, related_name="organizations")

    def __str__(self) -> str:
        return str(self.name)


class Project(models.Model):
    organization = models.ForeignKey(Organization, on_delete=models.CASCADE)
    name = models.CharField(max_length=100)

    def __str__(self) -> str:
        return str(self.name)


class Ticket(models.Model):
    project = models.ForeignKey(Project, on_delete=models.CASCADE)
    title = models.CharField(max_length=200)
    assignee = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.PROTECT)
    done = models.BooleanField(default=False)
    words = models.PositiveIntegerField(null=True, editable=False)

    def __str__(self) -> str:
        return str(self.title)


class Invoice(models.Model):
    organization = models.ForeignKey(Organization, on_delete=models.PROTECT)
    reference = models.UUIDField(default=uuid.uuid4, unique=True)
    amount = models.PositiveIntegerField()
