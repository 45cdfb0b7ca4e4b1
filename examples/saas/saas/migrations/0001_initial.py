# mypy: allow-subclassing-any
import uuid

from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):
    initial = True
    dependencies = [migrations.swappable_dependency(settings.AUTH_USER_MODEL)]

    operations = [
        migrations.CreateModel("Plan", [
            ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
            ("name", models.CharField(max_length=50, unique=True)),
            ("price", models.PositiveIntegerField(help_text="Cents for each project and day.")),
        ]),
        migrations.CreateModel("Organization", [
            ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
            ("name", models.CharField(max_length=100)),
            ("plan", models.ForeignKey("saas.plan", on_delete=models.PROTECT)),
            ("members", models.ManyToManyField(settings.AUTH_USER_MODEL, related_name="organizations")),
        ]),
        migrations.CreateModel("Project", [
            ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
            ("organization", models.ForeignKey("saas.organization", on_delete=models.CASCADE)),
            ("name", models.CharField(max_length=100)),
        ]),
        migrations.CreateModel("Ticket", [
            ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
            ("project", models.ForeignKey("saas.project", on_delete=models.CASCADE)),
            ("title", models.CharField(max_length=200)),
            ("assignee", models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.PROTECT)),
            ("done", models.BooleanField(default=False)),
            ("words", models.PositiveIntegerField(null=True, editable=False)),
        ]),
        migrations.CreateModel("Invoice", [
            ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
            ("organization", models.ForeignKey("saas.organization", on_delete=models.PROTECT)),
            ("reference", models.UUIDField(default=uuid.uuid4, unique=True)),
            ("amount", models.PositiveIntegerField()),
        ]),
    ]
