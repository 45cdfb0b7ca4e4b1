from django.contrib import admin

from saas.models import Invoice, Organization, Plan, Project, Ticket

admin.site.register([Plan, Organization, Project, Ticket, Invoice])
