"""django_release.py create|serve|MIGRATION: an application on Django's own user tables, and fourteen migrations of them."""
import os
import sys
import urllib.parse
import uuid

import django
from django.conf import settings
from django.core.management import call_command
from django.db import connection, migrations, models
from django.db.migrations.executor import MigrationExecutor

OPERATIONS = {
    "nullable_column": [migrations.AddField("user", "nickname", models.TextField(null=True))],
    "column_with_db_default": [migrations.AddField("user", "points", models.IntegerField(db_default=0))],
    "index": [migrations.AddIndex("user", models.Index(fields=["email"], name="by_email"))],
    "table": [migrations.CreateModel("Note", [("id", models.AutoField(primary_key=True)), ("text", models.TextField())])],
    "wider_column": [migrations.AlterField("user", "first_name", models.CharField(max_length=300, blank=True))],
    "drop_unused_column": [migrations.RunSQL("ALTER TABLE auth_user DROP COLUMN legacy")],
    "remove_column": [migrations.RemoveField("user", "last_name")],
    "rename_column": [migrations.RenameField("user", "last_name", "surname")],
    "rename_table": [migrations.AlterModelTable("user", "account")],
    "rename_outside_transaction": [migrations.RenameField("user", "email", "address")],
    "default_only_in_python": [migrations.AddField("user", "points", models.IntegerField(default=0))],
    "view_under_old_name": [migrations.RunSQL(["ALTER TABLE auth_user RENAME TO account", "CREATE VIEW auth_user AS TABLE account"])],
    "not_null": [migrations.AlterField("user", "last_login", models.DateTimeField(default="2020-01-01T00:00:00Z"))],
    "check": [migrations.AddConstraint("user", models.CheckConstraint(condition=~models.Q(first_name=""), name="has_name"))],
}


def create() -> None:
    call_command("migrate", verbosity=0)
    connection.cursor().execute("ALTER TABLE auth_user ADD COLUMN legacy text")


def serve() -> None:
    from django.contrib.auth.models import Group, User
    user = User.objects.create(username=uuid.uuid4().hex)
    user.groups.add(Group.objects.get_or_create(name="customers")[0])
    user = User.objects.get(username=user.username)
    user.last_name = "changed"
    user.save()
    user.has_perm("auth.view_user")
    list(User.objects.filter(email__icontains="@").order_by("-date_joined")[:10])
    list(User.objects.annotate(count=models.Count("groups")))
    user.delete()


def migrate(name: str) -> None:
    migration = migrations.Migration(name, "auth")
    migration.operations, migration.atomic = OPERATIONS[name], name != "rename_outside_transaction"
    executor = MigrationExecutor(connection)
    executor.apply_migration(executor.loader.project_state(), migration)


url = urllib.parse.urlsplit(os.environ["DATABASE_URL"])
settings.configure(INSTALLED_APPS=["django.contrib.contenttypes", "django.contrib.auth"], DATABASES={"default": {
    "ENGINE": "django.db.backends.postgresql", "HOST": url.hostname, "NAME": url.path[1:], "USER": url.username, "PASSWORD": url.password}})
django.setup()
{"create": create, "serve": serve}.get(sys.argv[1], lambda: migrate(sys.argv[1]))()
