"""examples/saas and its routing module through a split, a migration and a move. tests/e2e/examples/saas_test.py has the whole story."""
import os
import subprocess
import sys
import unittest
from dataclasses import replace
from pathlib import Path

from lab import eventually
from scalableapp import contract
from shard_lab import SERVER, SmallShardLab

sys.path.append(str(Path(__file__).parents[1] / "e2e/examples"))
import saas_client  # noqa: E402
import saas_releases  # noqa: E402

SHARED = ("auth_user", "saas_plan", "saas_organization")
TABLES = (contract.ShardedTable("saas_project", "organization_id"), contract.ShardedTable("saas_ticket", "organization_id"),
          contract.ShardedTable("saas_invoice", "organization_id", ("saas_invoice_reference_key",)))
# Each mistake, and the words of its error.
IN_THE_MODULE = {
    "Project.objects.count()": "use tenants.use(organization_id)",
    "with tenants.use(1): Organization.objects.get(id=2).project_set.count()": "use tenants.use(2)",
    "with tenants.use(1): Project.objects.create(organization_id=5, name='x')": "use tenants.use(5)",
    "with tenants.use(1): Project.objects.first().organization = Organization.objects.get(id=2)": "router prevents this relation",
    "with tenants.use(1), transaction.atomic(): Project.objects.update(name='x')": "use tenants.atomic()",
}
IN_THE_DATABASE = {
    "with tenants.use(1): Project.objects.using('default').update(name='x')": "DATABASE_SHARD_URL",
    "list(Organization.objects.annotate(Count('project')))": "DATABASE_SHARD_URL",
    "User.objects.get(username='owner0').delete()": "DATABASE_SHARD_URL",
    "with tenants.use(1): list(Project.objects.filter(organization__members=1))": "DATABASE_URL",
    "Plan.objects.using('shard_1').update(price=0)": "DATABASE_URL",
}
# One task gets the error of a promotion, and its retry has to find the tenant again.
REFUSE_ONE_TASK = """
    CREATE SEQUENCE refusals;
    CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
        IF nextval('refusals') = 1 THEN RAISE read_only_sql_transaction; END IF;
        RETURN NEW;
    END $$;
    CREATE TRIGGER refuse BEFORE UPDATE OF words ON saas_ticket FOR EACH ROW EXECUTE FUNCTION refuse()"""
TRY_EACH = """
import tenants
from django.db import transaction
from django.db.models import Count
for code in {!r}:
    try:
        exec(code)
        print("no error")
    except Exception as error:
        print(repr(error))
"""


class Saas(SmallShardLab):
    shards = 4

    def environment(self, **changes: str) -> dict[str, str]:
        pooler = "postgresql://app:of-clients@pooler/"
        return {"PYTHONPATH": os.environ["MIGRATION_TOOL"], "PYTHONPYCACHEPREFIX": self.folder + "/bytecode", "SECRET_KEY": "test",
                "ALLOWED_HOSTS": saas_client.HOST, "DJANGO_SUPERUSER_PASSWORD": saas_client.PASSWORD,
                "CACHE_URL": "redis://localhost/0", "SESSION_URL": "redis://localhost/1", "DATABASE_URL": pooler + "app",
                "DATABASE_SHARDS": str(self.shards), "DATABASE_SHARD_URL": pooler + "shard_{shard}", **changes}

    def manage(self, *words: str, **variables: str) -> str:
        return subprocess.check_output([sys.executable, "-m", "saas", *words], cwd=self.source, env=self.environment(**variables),
                                       text=True)

    def release(self, number: int, *shards: str) -> str:
        """Migrates `shards` and `app`, replaces the web server and the worker, and returns the new address."""
        self.source = saas_releases.unpack(number, self.folder)
        for database in (*shards, "app"):
            self.manage("migrate", DATABASE_URL=f"postgresql://app:it%27s%20a%20secret@pg/{database}")
        self.manage("makemigrations", "--check")
        address = f"127.0.0.1:800{number}"
        self.old, self.processes = self.processes, [
            self.start(sys.executable, "-m", *words, cwd=self.source, env=self.environment())
            for words in (("gunicorn", "saas.wsgi", "--bind", address, "--threads=8", "--log-level=warning"),
                          ("celery", "--quiet", "-A", "saas", "worker", "--concurrency=1"))]

        def answers() -> bool:
            try:
                return saas_client.Browser("probe", address).ask("/healthz") == "ok"
            except saas_client.Unavailable:
                return False

        eventually("the release answers", answers)
        return address

    def roll_out(self, customers: saas_client.Customers, address: str) -> None:
        with customers.paused():
            customers.enter_at(address)
        for process in self.old:
            process.terminate()
            process.wait()

    def assert_errors(self, mistakes: dict[str, str]) -> None:
        errors = self.manage("shell", "-v0", "-c", TRY_EACH.format(list(mistakes))).splitlines()
        for (code, words), error in zip(mistakes.items(), errors, strict=True):
            with self.subTest(code):
                self.assertIn(words, error)

    def test_customers_get_right_answers_at_every_stage(self) -> None:
        self.first.stop_postgres()
        self.first.start_postgres(*SERVER, "shared_preload_libraries=pg_stat_statements")
        self.start("redis-server", "--bind", "127.0.0.1", "--save", "", "--dir", self.folder, stdout=subprocess.DEVNULL)
        self.processes: list[subprocess.Popen[bytes]] = []
        address = self.release(1)
        self.manage("createsuperuser", "--noinput", "--username=admin", "--email=admin@example.com")
        customers = saas_client.Customers(address)
        with customers.working():
            self.start_mover(tables=contract.Tables(TABLES, SHARED))
            self.await_idle(*[-1] * self.shards)
            customers.verify("the first release")
            found = self.request("check")
            self.assertIn("saas_ticket has no column organization_id", str(found["objections"]))
            self.assertIn("saas_organization_members, which stays in `app`", str(found["statements"]))

            self.roll_out(customers, self.release(2))
            customers.is_routed = True
            self.assertEqual(self.request("check", "forget")["statements"], [])
            self.assertIn("choose a tenant", customers.admin.ask("/admin/saas/ticket/", status=400))
            self.assert_errors(IN_THE_MODULE)
            self.first.sql(REFUSE_ONE_TASK, user="app")
            eventually("a task is refused", lambda: self.first.sql("SELECT is_called FROM refusals") == "t")
            customers.bill(lambda: self.manage("bill"))
            self.first.sql("DROP FUNCTION refuse CASCADE", "DROP SEQUENCE refusals")

            self.split(0, 0, 0, 0)
            customers.verify("the split")
            self.assert_errors(IN_THE_DATABASE)

            comments = contract.ShardedTable("saas_comment", "organization_id")
            self.ask(tables=replace(self.settings.tables, sharded=(*TABLES, comments)), hold="migration")
            self.await_tag("the migration may begin", lambda tag: tag.get("held") == "migration")
            address = self.release(3, *(f"shard_{number}" for number in range(self.shards)))
            self.ask(hold="")
            self.roll_out(customers, address)
            customers.has_comments = True

            self.reshard(0, 0, 1, 1)
            customers.verify("the migration and the move")
            customers.bill(lambda: self.manage("bill"))
            self.assertEqual(self.request("check")["objections"], [])


if __name__ == "__main__":
    unittest.main()
