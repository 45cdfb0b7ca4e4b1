from django.contrib import admin
from django.urls import include, path

from saas import views

urlpatterns = [
    path("healthz", views.health),
    path("pricing", views.pricing),
    path("admin/", admin.site.urls),
    path("accounts/", include("django.contrib.auth.urls")),
    path("accounts/new", views.sign_up),
    path("orgs", views.organizations),
    path("orgs/new", views.add_organization),
    path("orgs/<int:organization_id>/", include([
        path("", views.overview),
        path("members", views.add_member),
        path("projects", views.add_project),
        path("projects/<int:project_id>/delete", views.delete_project),
        path("projects/<int:project_id>/tickets", views.add_ticket),
        path("tickets/<int:ticket_id>/close", views.close_ticket),
    ])),
]
