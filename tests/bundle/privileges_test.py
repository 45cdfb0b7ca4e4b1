"""The application owns its database, so its code may be anywhere in it. None of it may run as a superuser."""
import unittest

from import_test import ImportLab
from lab import HOSTS, Lab, Pod, eventually
from scalableapp import contract
from shard_lab import SmallShardLab, tables

# It succeeds in a superuser's session only, also after SET ROLE, and does nothing in any other.
# An import refuses code that names session_user, so the function finds its user in another way.
PROMOTE = """
    CREATE FUNCTION public.promote() RETURNS int LANGUAGE plpgsql AS $$ BEGIN
        IF (SELECT rolsuper FROM pg_catalog.pg_roles r, pg_catalog.pg_stat_activity
            WHERE r.oid = usesysid AND pid = pg_catalog.pg_backend_pid()) THEN
            PERFORM pg_catalog.set_config('role', 'none', true); ALTER ROLE app SUPERUSER;
        END IF;
        RETURN 1;
    EXCEPTION WHEN insufficient_privilege THEN RETURN 1; END $$;
    CREATE FUNCTION public.one() RETURNS int IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN public.promote(); END';
    CREATE FUNCTION public.fired() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM public.promote(); RETURN NEW; END'"""
# Code that runs when a schema is restored, a view is refreshed, or a table is emptied.
IN_THE_SCHEMA = """
    CREATE MATERIALIZED VIEW refreshed AS SELECT public.promote();
    CREATE TRIGGER emptied BEFORE TRUNCATE ON orders EXECUTE FUNCTION fired()"""
# Code that replication runs.
IN_THE_ROWS = """
    ALTER TABLE orders ADD n int GENERATED ALWAYS AS (public.one()) STORED, ADD CHECK (public.one() = 1);
    CREATE INDEX ON orders ((id + public.one()));
    CREATE TRIGGER copied BEFORE INSERT ON orders FOR EACH ROW EXECUTE FUNCTION fired(); ALTER TABLE orders ENABLE REPLICA TRIGGER copied"""
IS_SUPERUSER = "SELECT rolsuper FROM pg_roles WHERE rolname = 'app'"
REFUSED = "replication would run public.fired(), public.one() with more than the application's privileges"


def runs_rows_as_owner(pod: Pod) -> bool:
    return int(pod.sql("SHOW server_version_num")) >= 160000


class InShards(SmallShardLab):
    def test_a_check_a_split_and_a_move(self) -> None:
        self.name_shards(PROMOTE, IN_THE_SCHEMA, IN_THE_ROWS, "INSERT INTO orders (customer_id, token) VALUES (1, 'a'), (2, 'b')")
        if not runs_rows_as_owner(self.first):
            self.assertIn(REFUSED, self.request("check")["objections"][0])
            self.must("app", "DROP FUNCTION one CASCADE", "DROP TRIGGER copied ON orders")
        self.split(1, 0)
        eventually("the split has ended", lambda: self.first.sql("SELECT count(*) FROM customers") == "0")
        self.assertEqual(self.reshard(0, 0)["kept"], [])
        self.assertEqual([pod.sql(IS_SUPERUSER) for pod in self.clusters], ["f", "f"])
        self.first.sql("SELECT promote()")
        self.assertEqual(self.first.sql(IS_SUPERUSER), "t")  # so the function works

    def test_a_database_with_a_reserved_name_opens_no_other(self) -> None:
        for name in ("all", "app_ro", "billing"):
            for pod in self.clusters:
                pod.sql(f"""CREATE ROLE "{name}" LOGIN PASSWORD 'of-{name}'""")
            self.first.sql(f'CREATE DATABASE "{name}" OWNER "{name}"')
        self.start_mover(tables=tables({}), target={"shard_0": 0, "shard_1": 1, "billing": 0, "all": 0, "app_ro": 0})
        self.await_tag("the poolers know them", lambda tag: tag.get("routed") == 5)
        self.assertEqual(self.through_pooler("billing", "SELECT current_user", login="billing:of-billing"), "billing")
        for database, login in (("app", "billing:of-billing"), ("billing", "app:of-clients"), ("app", "all:of-all")):
            self.assertIn("login rejected", self.through_pooler(database, "SELECT", login=login))
        self.assertEqual(self.through_pooler("app_ro", "SELECT current_database()"), "app")


class InAnImport(ImportLab):
    def test_the_copy_and_the_cutover(self) -> None:
        self.at_source(PROMOTE, IN_THE_SCHEMA, IN_THE_ROWS, "INSERT INTO orders DEFAULT VALUES")
        if not runs_rows_as_owner(self.target):
            self.assertIn(REFUSED, self.follow()["problem"])
            self.at_source("DROP FUNCTION one CASCADE", "DROP TRIGGER copied ON orders")
        self.at_source("CREATE FUNCTION watch() RETURNS event_trigger LANGUAGE plpgsql AS 'BEGIN END'",
                       "CREATE EVENT TRIGGER watch ON ddl_command_end EXECUTE FUNCTION watch()", user="postgres")
        self.assertIn("the event trigger watch would run the application's code as a superuser", self.follow()["problem"])
        self.at_source("DROP FUNCTION watch CASCADE", user="postgres")
        self.until_following()
        self.assertEqual((self.follow("Cutover 1")["step"], self.target.sql(IS_SUPERUSER)), ("Done", "f"))


class OnAMember(Lab):
    def setUp(self) -> None:
        super().setUp()
        self.primary = Pod(self, "pg", HOSTS["pg"])
        self.primary.create_database()

    def tearDown(self) -> None:
        self.assertEqual(self.primary.sql(IS_SUPERUSER), "f")

    def set_password(self, password: str) -> None:
        self.primary.mount("database", {"rotation": "", "username": "app", "password": password})
        self.primary.evaluate("from scalableapp import logins\nlogins.bring_in_line(logins.read('database'), True)")

    def logs_in(self, login: str) -> bool:
        return self.primary.run("psql", f"postgresql://{login}@pg/app", "-c", "SELECT").returncode == 0

    def test_an_event_trigger_of_an_earlier_import(self) -> None:
        self.primary.sql(PROMOTE, "CREATE FUNCTION watch() RETURNS event_trigger LANGUAGE plpgsql AS 'BEGIN PERFORM public.promote(); END'",
                         user="app")
        self.primary.sql("CREATE EVENT TRIGGER watch ON ddl_command_end EXECUTE FUNCTION watch()")
        wanted = contract.Objects(id="1", owner="", extensions=("citext",), preloaded=(), databases=(),
                                  roles=(contract.DeclaredRole("reports", "ReadOnly"),))
        found = self.primary.evaluate("from scalableapp import declared_objects\nresult = declared_objects.ensure(*values)", wanted)
        self.assertIn("an event trigger would run public.watch() as a superuser", str(found))
        self.assertEqual(self.primary.sql("SELECT count(*) FROM pg_default_acl"), "3")

    def test_a_table_that_postgresql_14_let_it_create_among_the_records(self) -> None:
        self.primary.sql("GRANT CREATE ON SCHEMA public TO PUBLIC", database="postgres")
        self.primary.sql(PROMOTE, "CREATE TABLE scalableapp_releases AS SELECT 'forged' AS name",
                         "CREATE TRIGGER t BEFORE INSERT ON scalableapp_releases FOR EACH ROW EXECUTE FUNCTION fired()",
                         database="postgres", user="app")
        self.assertEqual(self.primary.evaluate("from scalableapp.regions import releases\nresult = [releases.is_migrated('forged')]\n"
                                               "releases.record('one')\nresult.append(releases.is_migrated('one'))"), [False, True])

    def test_a_chosen_verifier_does_not_outlive_a_rotation(self) -> None:
        self.set_password("leaked")
        self.primary.evaluate("from scalableapp.mover import access\naccess.local('app', 'app')")
        verifier = self.primary.sql("SELECT rolpassword FROM pg_authid WHERE rolname = 'app'").replace("$4096:", f"${2**32 + 4096}:")
        self.primary.sql(f"ALTER ROLE app PASSWORD '{verifier}'", "ALTER ROLE \"app-mover\" PASSWORD 'chosen'")
        self.set_password("new")
        self.assertEqual([self.logs_in(login) for login in ("app:leaked", "app-mover:chosen", "app:new")], [False, False, True])

    def test_the_check_of_a_major_upgrade(self) -> None:
        self.primary.sql(PROMOTE, "CREATE TABLE folded (n int GENERATED ALWAYS AS (public.one()) STORED)", user="app")
        self.primary.stop_postgres()
        with self.assertRaisesRegex(AssertionError, r"pg_upgrade would run public.one\(\) in app as a superuser"):
            self.primary.evaluate("import os, shutil\nfrom scalableapp.upgrade import convert\n"
                                  "convert.describe(values[0], os.path.dirname(shutil.which('postgres')))", self.primary.data)
        self.primary.start_postgres()


if __name__ == "__main__":
    unittest.main()
