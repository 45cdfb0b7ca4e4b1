# mypy: allow-untyped-decorators
from celery import shared_task
from django.db import InterfaceError, InternalError, OperationalError

from saas.models import Project, Ticket

# The retries outlast a database failover, so each task has to be safe to repeat.
task = shared_task(autoretry_for=(InterfaceError, InternalError, OperationalError), max_retries=30, default_retry_delay=2)


@task
def count_words(organization_id: int, ticket_id: int) -> None:
    found = Ticket.objects.filter(project__organization=organization_id, id=ticket_id)
    if ticket := found.first():
        found.update(words=len(ticket.title.split()))


@task
def delete_project(organization_id: int, project_id: int) -> None:
    Project.objects.filter(organization=organization_id, id=project_id).delete()
