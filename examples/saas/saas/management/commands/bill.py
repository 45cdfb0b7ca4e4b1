# mypy: allow-subclassing-any
from typing import Any

from django.core.management.base import BaseCommand

from saas.models import Invoice, Organization


class Command(BaseCommand):
    help = "Writes each organization's invoice for one day."

    def handle(self, **options: Any) -> None:
        for organization in Organization.objects.select_related("plan"):
            Invoice.objects.create(organization=organization, amount=organization.project_set.count() * organization.plan.price)
