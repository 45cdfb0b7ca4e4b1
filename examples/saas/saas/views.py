# mypy: allow-untyped-decorators
"""The pages of an organization take forms and return JSON."""
from django.contrib.auth import login
from django.contrib.auth.decorators import login_required
from django.contrib.auth.forms import UserCreationForm
from django.contrib.auth.models import User
from django.core.cache import cache
from django.db import transaction
from django.db.models import Count, Sum
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.http import require_POST

from saas import tasks
from saas.models import Organization, Plan, Project, Ticket


def health(request: HttpRequest) -> HttpResponse:
    return HttpResponse("ok")


def pricing(request: HttpRequest) -> HttpResponse:
    return JsonResponse(cache.get_or_set("pricing", lambda: dict(Plan.objects.values_list("name", "price")), timeout=3600))


def sign_up(request: HttpRequest) -> HttpResponse:
    form = UserCreationForm(request.POST or None)
    if form.is_valid():
        login(request, form.save())
        return redirect(organizations)
    return render(request, "registration/login.html", {"form": form})


def own_organization(request: HttpRequest, organization_id: int) -> Organization:
    organization: Organization = get_object_or_404(request.user.organizations, id=organization_id)
    return organization


@login_required
def organizations(request: HttpRequest) -> HttpResponse:
    found = request.user.organizations.annotate(projects=Count("project")).values("id", "name", "projects")
    return JsonResponse({"organizations": list(found)})


@login_required
@require_POST
def add_organization(request: HttpRequest) -> HttpResponse:
    with transaction.atomic():
        organization = Organization.objects.create(name=request.POST["name"], plan=get_object_or_404(Plan, name=request.POST["plan"]))
        organization.members.add(request.user)
        organization.project_set.create(name="General")
    return JsonResponse({"id": organization.id}, status=201)


@login_required
@require_POST
def add_member(request: HttpRequest, organization_id: int) -> HttpResponse:
    organization = own_organization(request, organization_id)
    user = get_object_or_404(User, username=request.POST["username"])
    organization.members.add(user)
    return JsonResponse({"id": user.id}, status=201)


@login_required
def overview(request: HttpRequest, organization_id: int) -> HttpResponse:
    organization = own_organization(request, organization_id)
    tickets = Ticket.objects.filter(project__organization=organization)
    return JsonResponse({
        "projects": list(organization.project_set.values("id", "name")),
        "tickets": list(tickets.values("id", "project__name", "title", "assignee__username", "done", "words")),
        "invoices": list(organization.invoice_set.order_by("id").values("id", "amount")),
        **organization.project_set.aggregate(daily_cost=Sum("organization__plan__price", default=0)),
    })


@login_required
@require_POST
def add_project(request: HttpRequest, organization_id: int) -> HttpResponse:
    """Creates a project with its first ticket, or neither."""
    organization = own_organization(request, organization_id)
    with transaction.atomic():
        project = organization.project_set.create(name=request.POST["name"])
        create_ticket(request, project)
    return JsonResponse({"id": project.id}, status=201)


@login_required
@require_POST
def delete_project(request: HttpRequest, organization_id: int, project_id: int) -> HttpResponse:
    project = get_object_or_404(own_organization(request, organization_id).project_set, id=project_id)
    tasks.delete_project.delay(organization_id=organization_id, project_id=project.id)
    return JsonResponse({"id": project.id}, status=202)


def create_ticket(request: HttpRequest, project: Project) -> Ticket:
    assignee = get_object_or_404(project.organization.members, username=request.POST["assignee"])
    ticket: Ticket = project.ticket_set.create(title=request.POST["title"], assignee=assignee)
    tasks.count_words.delay_on_commit(organization_id=project.organization_id, ticket_id=ticket.id)
    return ticket


@login_required
@require_POST
def add_ticket(request: HttpRequest, organization_id: int, project_id: int) -> HttpResponse:
    project = get_object_or_404(own_organization(request, organization_id).project_set, id=project_id)
    return JsonResponse({"id": create_ticket(request, project).id}, status=201)


@login_required
@require_POST
def close_ticket(request: HttpRequest, organization_id: int, ticket_id: int) -> HttpResponse:
    ticket = get_object_or_404(Ticket, project__organization=own_organization(request, organization_id), id=ticket_id)
    ticket.done = True
    ticket.save(update_fields=["done"])
    return JsonResponse({"id": ticket.id})
