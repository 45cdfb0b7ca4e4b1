"""The stream into a copy, the watch on its migration's locks, and a restored copy, with real PostgreSQL and pgBackRest."""
import json
import os
import shutil
import subprocess
import unittest
from typing import Any

from backup_test import VolumeBackups
from lab import USER, Lab, Pod, eventually
from scalableapp import contract

# The function of the index, the generated column and the view fails in a superuser's session.
SCHEMA = """
    CREATE EXTENSION citext;
    CREATE FUNCTION harmless(n int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS $$ BEGIN
        IF (SELECT rolsuper FROM pg_catalog.pg_roles WHERE rolname = session_user) THEN RAISE 'ran as a superuser'; END IF;
        RETURN n; END $$;
    CREATE TABLE users (id serial PRIMARY KEY, email citext, twice int GENERATED ALWAYS AS (harmless(id) * 2) STORED);
    CREATE INDEX ON users (harmless(id));
    INSERT INTO users (email) SELECT 'üser' || n || '@example.com' FROM generate_series(1, 30000) n;
    CREATE SCHEMA "Odd one";
    CREATE TABLE "Odd one".orders (buyer int REFERENCES users, day date) PARTITION BY RANGE (day);
    CREATE TABLE "Odd one".rest PARTITION OF "Odd one".orders DEFAULT;
    INSERT INTO "Odd one".orders VALUES (7, '2027-01-31');
    CREATE MATERIALIZED VIEW total AS SELECT harmless(count(*)::int) FROM users;
    CREATE TABLE private (n int);
    INSERT INTO private VALUES (1), (2);
    CREATE POLICY first ON private TO auditor USING (n = 1);
    ALTER TABLE private ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
    SELECT lo_from_bytea(4711, 'a file');
    ALTER DATABASE app SET search_path = public, "Odd one";
    ALTER ROLE app SET statement_timeout = '45s'"""
OF_SUPERUSER = """
    CREATE SCHEMA tools AUTHORIZATION app;
    CREATE EXTENSION postgres_fdw SCHEMA tools;
    CREATE EXTENSION units;
    INSERT INTO units VALUES ('furlong');
    GRANT USAGE ON FOREIGN DATA WRAPPER postgres_fdw TO app;
    CREATE SERVER warehouse FOREIGN DATA WRAPPER postgres_fdw;
    CREATE USER MAPPING FOR app SERVER warehouse OPTIONS (password 'of-the-warehouse');
    CREATE FUNCTION audit() RETURNS event_trigger LANGUAGE plpgsql AS 'BEGIN END';
    CREATE EVENT TRIGGER audit ON ddl_command_end EXECUTE FUNCTION audit();
    ALTER DATABASE app SET app.jwt_secret = 'signs-tokens'"""

FACTS = ("SELECT md5(string_agg(users::text, '' ORDER BY id)) FROM users", "TABLE orders", "TABLE total", "TABLE private", "TABLE units",
         "SELECT lo_get(4711)", "SHOW search_path", "SELECT indexdef FROM pg_indexes WHERE tablename = 'users' ORDER BY indexname")

LOGINS_BESIDE_THE_AGENT = """
from concurrent import futures
from scalableapp import logins, sql
from scalableapp.mover import access

def create():
    with sql.superuser() as cursor:
        for number in range(40):
            access.ensure_login(cursor, f"loader-{number}", "app")

with futures.ThreadPoolExecutor() as pool, sql.superuser() as agent:
    creating = pool.submit(create)
    while not creating.done():
        logins.keep_movers_passwords(agent)
    creating.result()
    result = len(sql.rows(agent, "SELECT FROM pg_authid WHERE rolname ~ '^loader-' AND rolpassword IS NOT NULL"))
"""


def answer_of(errors: bytes) -> Any:
    last = errors.decode().strip().split("\n")[-1]
    assert last.startswith('{"done": '), errors.decode()
    return json.loads(last)


def run_program(pod: Pod, name: str, *arguments: str, given: bytes = b"") -> "subprocess.CompletedProcess[bytes]":
    return subprocess.run([pod.lab.python, "-I", "-m", "copies." + name, *arguments], input=given, capture_output=True, check=False,
                          timeout=300, **pod.options())


def new_copy(lab: Lab) -> Pod:
    out = Pod(lab, "copy", "127.0.1.6")
    out.create_database()
    return out


class Stream(Lab):
    def setUp(self) -> None:
        super().setUp()
        self.add_extension("units", "CREATE TABLE units (name text); SELECT pg_extension_config_dump('units', '')")
        self.source = Pod(self, "source", "127.0.1.5")
        sockets = self.source.path("work/recovery")
        os.makedirs(sockets)
        for folder in (sockets, self.source.path("work")):
            os.chown(folder, USER, USER)
        self.source.write("work/copy-ready", '{"backup": "20270131F"}')
        self.source.create_database(f"unix_socket_directories={self.source.folder},{sockets}")
        self.copy = new_copy(self)

    def dump(self, *databases: str) -> bytes:
        result = run_program(self.source, "dump", *databases)
        self.assertEqual(answer_of(result.stderr), {"done": True, "backup": "20270131F"})
        return result.stdout

    def load(self, stream: bytes) -> Any:
        result = run_program(self.copy, "load", given=stream)
        answer = answer_of(result.stderr)
        self.assertEqual(result.returncode, 0 if answer["done"] else 1)
        return answer

    def test_carries_the_data_without_credentials_and_without_a_superuser(self) -> None:
        self.source.sql("CREATE ROLE auditor LOGIN PASSWORD 'of-the-auditor'", "CREATE DATABASE scratch")
        self.source.sql(SCHEMA, user="app")
        self.source.sql(OF_SUPERUSER)
        for pod in (self.source, self.copy):
            pod.sql("CREATE ROLE billing LOGIN", "CREATE DATABASE billing OWNER billing")
        self.source.sql("CREATE TABLE invoices AS SELECT 12 AS n", database="billing", user="billing")
        self.copy.sql("CREATE EXTENSION citext")  # as the agent does for `database.extensions`

        facts = self.source.sql(*FACTS)
        stream = self.dump("app", "billing")
        for secret in (b"of-the-warehouse", b"signs-tokens", b"SCRAM-SHA-256"):
            self.assertFalse(secret in stream, secret)
        answer = self.load(stream)
        self.assertEqual(answer.get("leftOut"), ["the database scratch, which is not in `database.databases`",
                                                 "the setting app.jwt_secret of app", "the event trigger audit in app",
                                                 "the logins at the foreign server warehouse in app"], answer)
        self.assertEqual(self.copy.sql(*FACTS), facts)
        self.assertEqual(self.copy.sql("SELECT nextval('users_id_seq')"), "30001")
        self.assertEqual(self.copy.sql("SHOW statement_timeout", user="app"), "45s")
        self.assertEqual(self.copy.sql("TABLE invoices", database="billing", user="billing"), "12")
        self.assertEqual(self.copy.sql("SELECT count(*) FROM pg_shdepend WHERE refobjid = '\"app-mover\"'::regrole AND deptype = 'o'"), "0")
        self.assertEqual(self.copy.sql("SELECT rolcanlogin, rolpassword FROM pg_authid WHERE rolname = 'auditor'"), "f|")
        self.assertEqual(self.copy.sql("SELECT has_foreign_data_wrapper_privilege('app', 'postgres_fdw', 'USAGE')"), "f")

        self.copy.sql("UPDATE users SET email = 'masked'", user="app")
        self.assertEqual(self.load(stream), {"done": True, "loadedBefore": True})
        self.assertEqual(self.copy.sql("SELECT DISTINCT email FROM users"), "masked")

    def test_the_agent_may_check_a_login_while_the_load_creates_it(self) -> None:
        self.copy.stop_postgres()
        self.copy.start_postgres("fsync=on", "commit_delay=20000", "commit_siblings=0")  # as on a busy disk
        self.assertEqual(self.copy.evaluate(LOGINS_BESIDE_THE_AGENT), 40)

    def test_a_load_that_fails_is_undone_and_none_overwrites_data(self) -> None:
        self.source.sql("CREATE EXTENSION units", "INSERT INTO units VALUES ('furlong')")
        self.source.sql("CREATE TABLE users AS SELECT md5(n::text) FROM generate_series(1, 50000) n", user="app")
        stream = self.dump("app")
        self.copy.sql("CREATE TABLE precious (n int)", user="app")
        self.assertIn("has tables already", self.load(stream)["error"])
        self.copy.sql("DROP TABLE precious")
        for cut in (len(stream) // 2, len(stream) - 4):
            self.assertIn("the stream ended", self.load(stream[:cut])["error"])
            self.assertEqual(self.copy.sql("SELECT to_regclass('users')"), "")

        self.source.sql("CREATE FUNCTION native(int) RETURNS int LANGUAGE internal AS 'int4abs'")
        self.assertRegex(self.load(self.dump("app"))["error"], "permission denied.*CREATE FUNCTION public.native")
        self.assertTrue(self.load(stream)["done"])
        self.assertEqual(self.copy.sql("SELECT count(*), (TABLE units) FROM users"), "50000|furlong")


class Locks(Lab):
    def test_short_long_and_rolled_back_locks_are_reported(self) -> None:
        copy = new_copy(self)
        copy.sql(*(f"CREATE TABLE {name} AS SELECT 1 AS n" for name in ("quick", "slow", "undone", "filled", "gone", "online", "read")),
                 user="app")
        watch = self.start(self.python, "-I", "-m", "copies.locks", "app", stdin=subprocess.PIPE, stderr=subprocess.PIPE, **copy.options())
        assert watch.stderr
        self.assertEqual(watch.stderr.readline(), b"watching\n")
        copy.sql("ALTER TABLE quick ADD title text", "DROP TABLE gone", "CREATE TABLE new (n int)",
                 "CREATE INDEX CONCURRENTLY ON online (n)", "DROP INDEX CONCURRENTLY online_n_idx",
                 "BEGIN; CREATE INDEX ON slow (n); SELECT pg_sleep(1) FROM read; COMMIT",
                 "BEGIN; ALTER TABLE undone ADD title text; SELECT pg_sleep(1); ROLLBACK",
                 "UPDATE filled SET n = 2 WHERE pg_sleep(1) IS NOT NULL", "NOTIFY scalableapp_locks, 'of the application'", user="app")
        locks = {lock["table"]: lock for lock in answer_of(watch.communicate(timeout=60)[1])["locks"]}
        self.assertEqual({table: lock["mode"] for table, lock in locks.items()},
                         {"quick": "AccessExclusiveLock", "gone": "AccessExclusiveLock", "undone": "AccessExclusiveLock",
                          "slow": "ShareLock", "filled": "RowExclusiveLock", "online": "ShareUpdateExclusiveLock"})
        self.assertGreaterEqual(locks["slow"]["milliseconds"], 1000)
        self.assertEqual(locks["slow"]["blocks"], "writes")
        self.assertEqual(copy.sql("SELECT count(*), to_regnamespace('scalableapp_locks') FROM pg_event_trigger"), "0|")


class Mask(Lab):
    def test_hidden_rows_fail_it_and_committed_changes_are_counted(self) -> None:
        copy = new_copy(self)
        copy.environment["SCALABLEAPP_COPY"] = "true"
        copy.sql("CREATE ROLE auditor", "CREATE TABLE of_superuser AS SELECT 1 AS n", "CREATE DATABASE scratch")
        copy.sql(SCHEMA, "CREATE VIEW everyone AS TABLE users; CREATE MATERIALIZED VIEW emails AS SELECT email FROM everyone LIMIT 3",
                 *(f"CREATE TABLE {name} AS SELECT 1 AS n" for name in ("emptied", "dropped", '"100%"')), user="app")

        def follow(wanted: bool) -> Any:
            return copy.evaluate("from scalableapp.copies import mask\nown = mask.Masking()\nown.follow(values[0], True)\n"
                                 "result = own.tag", wanted)

        self.assertEqual(follow(True), "On")
        with self.assertRaisesRegex(AssertionError, "row-level security"):
            copy.sql("UPDATE private SET n = 0", user="app")
        copy.sql("ALTER TABLE private NO FORCE ROW LEVEL SECURITY; UPDATE private SET n = 0; ALTER TABLE private FORCE ROW LEVEL SECURITY",
                 *["UPDATE users SET email = NULL WHERE id <= 10"] * 2, "DELETE FROM orders", "TRUNCATE emptied", "DROP TABLE dropped",
                 "REFRESH MATERIALIZED VIEW total", "VACUUM FULL users", 'BEGIN; UPDATE "100%" SET n = 2', user="app")
        self.assertEqual([follow(True), follow(False)], ["On", "Off"])  # the agent has restarted meanwhile
        self.assertEqual(copy.sql("SELECT count(*) FROM private", user="app"), "0")

        answer = answer_of(copy.run(self.python, "-I", "-m", "scalableapp.copies.mask").stderr.encode())
        self.assertEqual({one["table"]: (one["changed"], one["rows"]) for one in answer["tables"]},
                         {"users": (10, 30000), "private": (2, 2), '"Odd one".orders': (1, 1), "emptied": (1, 1), "dropped": (1, 1),
                          "total": (1, 1), "emails": (0, 3), '"100%"': (0, 1)})
        self.assertRegex("\n".join(answer["warnings"]), r"^.*database scratch.*\n.*public.of_superuser.*\n.*view public.emails.*$")


class FromBackups(VolumeBackups):
    def source_pod(self, name: str, time: str) -> tuple[Pod, "subprocess.Popen[bytes]"]:
        pod = self.pod(name)
        pod.mount("restore-ca", self.authority)
        pod.evaluate("from scalableapp.backup import restore\nrestore.sign_certificate()")
        for mount in ("ca", "restore-ca"):
            shutil.rmtree(pod.path("mounts/" + mount))
        pod.environment["SCALABLEAPP_IDLE_SECONDS"] = "15"
        return pod, pod.start(*pod.module("copies.source", contract.RehearsalSettings(self.repository, pod.data, "")), time)

    def test_a_moment_is_streamed_and_the_source_pod_ends_by_itself(self) -> None:
        self.insert(2)
        moment = self.moment()
        self.insert(3)
        early, process = self.source_pod("early", "2020-01-01T00:00:00Z")
        self.assertEqual(process.wait(120), 1)
        self.assertIn("--time is before the first backup", early.read("last-words"))

        copy = new_copy(self)
        source, process = self.source_pod("source", moment)
        eventually("the backup is restored", lambda: source.read("work/copy-ready"))
        self.assertFalse(os.path.exists(source.path("work/restore.pem")))
        dumped = run_program(source, "dump", "app")
        self.assertIn("backup", answer_of(dumped.stderr))
        self.assertTrue(answer_of(run_program(copy, "load", given=dumped.stdout).stderr)["done"])
        self.assertEqual(copy.sql("SELECT string_agg(n::text, ',' ORDER BY n) FROM orders"), "1,2")
        self.assertEqual(process.wait(120), 0)

    def test_a_restored_copy_has_no_login_of_its_source(self) -> None:
        self.primary.sql("CREATE ROLE analyst LOGIN PASSWORD 'by hand'", "CREATE EXTENSION postgres_fdw",
                         "CREATE SERVER warehouse FOREIGN DATA WRAPPER postgres_fdw",
                         "CREATE USER MAPPING FOR app SERVER warehouse OPTIONS (password 'there')",
                         "CREATE SUBSCRIPTION feed CONNECTION 'host=source password=there' PUBLICATION everything WITH (connect = false)",
                         "UPDATE pg_subscription SET subenabled = true")
        self.insert(2)
        logins = ("SELECT (SELECT count(rolpassword) FROM pg_authid), (SELECT count(umoptions) FROM pg_user_mapping), subenabled, "
                  "subconninfo <> '' FROM pg_subscription")
        for is_copy, expected in (("", "2|1|t|t"), ("true", "0|0|f|f")):
            pod = self.pod("restore-" + is_copy, "restore-")
            pod.environment["SCALABLEAPP_COPY"] = is_copy
            self.assertTrue(pod.evaluate("from scalableapp.backup import restore\nrestore.sign_certificate()\n"
                                         "result = restore.try_restore(*values)", contract.Restore(self.source, "", "ns/new"), pod.data))
            pod.start_postgres()
            self.assertEqual(pod.sql(logins), expected)
            pod.stop_postgres()


if __name__ == "__main__":
    unittest.main()
