"""An import between two real servers, by a login that is no superuser. Each step runs in a new process, as after a failover."""
import os
import shutil
import subprocess
import unittest
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from lab import HOSTS, USER, Lab, Pod, eventually
from tenant_migration import LATER_TABLE

URI = "postgresql://shop:p%3Aw%5Cd@source/shop"
FOLLOW = """
import os
from scalableapp.mover import importer, move
move.CATCH_UP_SECONDS = 3 if values[2] == 'impatient' else 60
if values[2] == 'killed':
    move.Move._copy_sequences = lambda *_: print('null', flush=True) or os._exit(0)
if values[2] == 'killed before the commit':
    move.contents.begin_comparison = lambda *_: print('null', flush=True) or os._exit(0)
one = importer.Importer()
one.follow(contract.Import(id=values[1], request=values[0]), True)
result = one.tag()"""
REPUBLISH = """
from scalableapp.mover import importer, move, source
mover = move.Move(importer.source_of_secret(), 'scalableapp_test', None, None)
with mover.source.connect() as cursor:
    for _ in range(100):
        source.publish(cursor, mover.name, dict.fromkeys(values, 'true'))
        mover.clean_source()
result = None"""
SCHEMA = ('CREATE SCHEMA "a b"', 'CREATE TABLE "a b"."{0}%s" (id serial PRIMARY KEY, name citext)',
          """INSERT INTO "a b"."{0}%s" (name) VALUES ('Ünï')""", "CREATE TABLE orders (id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY)",
          "CREATE TABLE log (day int PRIMARY KEY) PARTITION BY RANGE (day)", "CREATE TABLE log_1 PARTITION OF log DEFAULT",
          "INSERT INTO log VALUES (1)", "CREATE MATERIALIZED VIEW days AS SELECT count(*) FROM log")


class ImportLab(Lab):
    def setUp(self) -> None:
        super().setUp()
        self.source, self.target = Pod(self, "source", HOSTS["source"]), Pod(self, "pg", HOSTS["pg"])
        self.create_source()
        self.target.create_database("wal_retrieve_retry_interval=200ms", "wal_receiver_status_interval=1s")
        self.at_source("CREATE EXTENSION citext", "CREATE EXTENSION pg_buffercache", user="postgres")
        self.at_source(*SCHEMA)
        self.target.mount("import", {"uri": "\ufeff" + URI + "\r\n"})

    def create_source(self) -> None:
        self.source.create_database("wal_level=logical")
        self.source.sql("CREATE ROLE shop LOGIN REPLICATION PASSWORD 'p:w\\d'", "CREATE DATABASE shop OWNER shop")

    def at_source(self, *commands: str, user: str = "shop") -> str:
        return self.source.sql(*commands, database="shop", user=user)

    def follow(self, request: str = "", identity: str = "first", how: str = "") -> Any:
        return self.target.evaluate(FOLLOW, request, identity, how)

    def until_following(self) -> Any:
        return eventually("the copy follows", lambda: (tag := self.follow())["step"] == "Following" and tag)

    def leftovers(self) -> str:
        return self.source.sql("SELECT count(*) FROM pg_replication_slots") + self.target.sql("SELECT count(*) FROM pg_subscription")


class Import(ImportLab):
    def test_no_acknowledged_write_is_lost(self) -> None:
        self.assertRegex(self.follow()["estimate"], r"the source has \d+ MiB, .* about 1 min")
        self.until_following()
        self.at_source("CREATE TABLE later (n int PRIMARY KEY)", "INSERT INTO later VALUES (7)")
        writer = self.start("sh", "-c", 'while psql "$0" -Atqc "SET synchronous_commit = off" -c "INSERT INTO orders DEFAULT VALUES '
                                        'RETURNING id"; do :; done', URI, stdout=subprocess.PIPE, text=True, **self.source.options())
        self.assertEqual(self.until_following()["copies"], 2)
        tag = self.follow("Cutover 1")
        self.assertEqual((tag["step"], tag["request"], tag.get("refusal"), tag["problem"]), ("Done", "Cutover 1", None, ""))

        acknowledged = writer.communicate()[0].split()
        self.assertTrue(acknowledged)
        self.assertLessEqual(set(acknowledged), set(self.target.sql("SELECT id FROM orders", user="app").split()))
        self.assertEqual(self.target.sql("INSERT INTO orders DEFAULT VALUES", "ALTER TABLE later ADD more int", "SELECT n FROM later",
                                         "TABLE days", """SELECT id FROM "a b"."{0}%s" WHERE name = 'üNï'""", user="app"), "7\n1\n1")
        with self.assertRaisesRegex(AssertionError, "not currently accepting connections"):
            self.at_source("SELECT", user="postgres")
        self.assertEqual(self.leftovers(), "00")
        self.assertEqual(self.target.sql(LATER_TABLE, user="app"), "3")  # no policy bound the source's owner either

    def test_dropping_the_publication_fails_no_write(self) -> None:
        tables = [f"public.t{n}" for n in range(4)]
        self.at_source(*(f"CREATE TABLE {one} (id int PRIMARY KEY)" for one in tables))
        # After each GRANT, the writer looks up the table's publications again.
        loop = ("DO $$BEGIN WHILE NOT EXISTS (SELECT FROM orders) LOOP "
                "GRANT SELECT ON {0} TO public; DELETE FROM {0}; COMMIT; END LOOP; END$$")
        writers = [self.start("psql", URI, "-qc", loop.format(one), **self.source.options()) for one in tables]
        self.target.evaluate(REPUBLISH, *tables)
        self.at_source("INSERT INTO orders DEFAULT VALUES")
        self.assertEqual([one.wait() for one in writers], [0] * len(writers))

    def test_a_locked_table_and_an_open_transaction_do_not_keep_the_publication(self) -> None:
        self.until_following()
        self.source.session(URI, "BEGIN; LOCK orders; INSERT INTO log VALUES (2);")
        tag = self.follow("CancelImport 1")
        self.assertEqual((tag["step"], tag.get("refusal")), ("Cancelled", None))
        self.assertEqual(self.at_source("SELECT count(*) FROM pg_publication"), "0")

    def test_locked_tables_leave_the_publication_last(self) -> None:
        self.until_following()
        holder = self.source.session(URI, "BEGIN; LOCK orders;")
        with ThreadPoolExecutor() as pool:
            cancel = pool.submit(self.follow, "CancelImport 1")
            self.await_lock_wait_of_publication()
            published = self.at_source("SELECT prrelid::regclass FROM pg_publication_rel")
            self.end(holder)
        self.assertEqual((published, cancel.result()["step"]), ("orders", "Cancelled"))

    def test_a_concurrent_index_build_does_not_keep_the_publication(self) -> None:
        self.until_following()
        writer = self.source.session(URI, "BEGIN; INSERT INTO orders DEFAULT VALUES;")
        index = self.start("psql", URI, "-qc", "CREATE INDEX CONCURRENTLY ON orders (id)", **self.source.options())
        eventually("the index waits", lambda: self.source.sql("SELECT count(*) FROM pg_locks WHERE NOT granted") == "1")
        with ThreadPoolExecutor() as pool:
            cancel = pool.submit(self.follow, "CancelImport 1")
            self.await_lock_wait_of_publication()
            self.end(writer)  # the index then waits for the snapshot of ALTER PUBLICATION, which waits for the index
        self.assertEqual((cancel.result().get("refusal"), index.wait()), (None, 0))
        self.assertEqual(self.at_source("SELECT count(*) FROM pg_publication"), "0")

    def test_a_schema_that_the_login_may_not_use_does_not_keep_the_publication(self) -> None:
        self.until_following()
        self.at_source('ALTER SCHEMA "a b" OWNER TO postgres', user="postgres")
        self.assertIsNone(self.follow("CancelImport 1").get("refusal"))
        self.assertEqual(self.at_source("SELECT count(*) FROM pg_publication"), "0")

    def await_lock_wait_of_publication(self) -> None:
        eventually("ALTER PUBLICATION waits", lambda: self.source.sql(
            "SELECT count(*) FROM pg_locks JOIN pg_stat_activity USING (pid) WHERE query ~ 'ALTER PUBLICATION' "
            "AND waitstart < now() - interval '100ms'") == "1")

    def test_the_extensions_of_a_cloud_provider_stay_behind(self) -> None:
        self.add_extension("google_vacuum_mgmt", "CREATE TABLE runs (id serial PRIMARY KEY); INSERT INTO runs DEFAULT VALUES;")
        self.at_source("CREATE SCHEMA google_vacuum_mgmt", "CREATE EXTENSION google_vacuum_mgmt SCHEMA google_vacuum_mgmt", user="postgres")
        os.remove(os.path.join(self.folder, "extensions-with-google_vacuum_mgmt", "google_vacuum_mgmt.control"))
        self.until_following()
        tag = self.follow("Cutover 1")
        self.assertEqual((tag["step"], tag["problem"]), ("Done", ""))
        self.assertEqual(self.target.sql("SELECT count(*) FROM pg_extension WHERE extname ~ 'google'", "TABLE log"), "0\n1")

    def test_a_cutover_that_cannot_finish_opens_the_source_again(self) -> None:
        self.until_following()
        self.follow("Cutover 1", how="killed")
        with self.assertRaisesRegex(AssertionError, "not currently accepting connections"):
            self.at_source("SELECT")
        self.assertIn("interrupted; the source is open again", self.follow("Cutover 1")["refusal"])

        other = self.source.start("psql", "-h", self.source.folder, "-U", "app", "shop", "-c", "SELECT pg_sleep(600)")
        eventually("it is connected", lambda: self.source.sql("SELECT pid FROM pg_stat_activity WHERE usename = 'app'"))
        self.assertIn("may not end the source's sessions of app", self.follow("Cutover 2")["refusal"])
        self.source.sql("GRANT pg_signal_backend TO shop")

        self.target.start("psql", "-h", self.target.folder, "-U", "postgres", "app", "-c",
                          "BEGIN; INSERT INTO log VALUES (2); SELECT pg_sleep(600)")
        eventually("it blocks the row", lambda: self.target.sql("SELECT pid FROM pg_stat_activity WHERE wait_event = 'PgSleep'"))
        self.at_source("INSERT INTO log VALUES (2)")
        self.assertIn("did not catch up", self.follow("Cutover 3", how="impatient")["refusal"])
        self.assertIsNone(other.poll())  # the source was not closed for it
        self.target.sql("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE wait_event = 'PgSleep'")

        self.assertEqual(self.follow("CancelImport 4")["step"], "Cancelled")
        self.assertEqual(self.leftovers() + self.at_source("SELECT count(*) FROM pg_publication"), "000")
        self.assertEqual(self.target.sql("SELECT to_regclass('orders') IS NULL"), "t")
        self.assertEqual([self.follow()["step"], self.follow(identity="second")["step"]], ["Cancelled", "Copying"])

    def test_what_cannot_be_replicated_is_named_before_anything_is_touched(self) -> None:
        for commands, undo, words in (
                ("SET ROLE shop; CREATE TABLE notes (n int)", "DROP TABLE notes", "without a primary key, updates of public.notes"),
                ("ALTER TABLE orders SET UNLOGGED", "ALTER TABLE orders SET LOGGED", "SET LOGGED for public.orders"),
                ("ALTER TABLE orders ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY", "ALTER TABLE orders DISABLE ROW LEVEL SECURITY",
                 "would hide rows"),
                ("ALTER TABLE orders OWNER TO app", "ALTER TABLE orders OWNER TO shop", "does not own public.orders"),
                ("SELECT lo_create(7)", "SELECT lo_unlink(7)", "large objects"),
                ("ALTER ROLE shop NOREPLICATION", "ALTER ROLE shop REPLICATION", "REPLICATION attribute"),
                ("UPDATE pg_extension SET extname = 'absent' WHERE extname = 'citext'",
                 "UPDATE pg_extension SET extname = 'citext' WHERE extname = 'absent'", "lacks the source's extension absent")):
            self.at_source(commands, user="postgres")
            self.assertIn(words, self.follow()["problem"])
            self.at_source(undo, user="postgres")
        for uri in ("postgresql://shop:hid/den@source/shop", "postgresql://shop:hid@den@source/shop", "mysql://shop:hidden@source/shop"):
            self.target.mount("import", {"uri": uri})
            self.assertIn("percent-encoded", self.follow()["problem"])
        self.target.mount("import", {"uri": URI})
        self.target.sql("CREATE TABLE precious (n int)")
        self.assertIn("already has public.precious", self.follow()["problem"])
        self.assertEqual(self.follow("CancelImport 1")["step"], "Cancelled")
        self.assertEqual(self.target.sql("SELECT count(*) FROM precious") + self.leftovers(), "000")


class Guards(ImportLab):
    def recreate_source(self, *commands: str) -> None:
        self.source.stop_postgres()
        shutil.rmtree(self.source.data)
        self.create_source()
        if commands:
            self.at_source(*commands)

    def test_the_copy_outlives_its_source(self) -> None:
        self.until_following()
        self.at_source("INSERT INTO orders SELECT FROM generate_series(1, 5)")
        eventually("the rows arrive", lambda: self.target.sql("SELECT count(*) FROM orders") == "5")
        self.recreate_source()
        self.assertIn("so the copy stays", self.follow()["problem"])
        self.source.stop_postgres()
        self.assertIn("the copy may be the only one", self.follow("CancelImport 1")["refusal"])
        self.assertIn("use the copy with --accept-loss", self.follow("Cutover 2")["refusal"])
        tag = self.follow("Cutover 3 accept-loss")
        self.assertEqual((tag["step"], tag["sourceLost"]), ("Done", True))
        self.assertEqual(self.target.sql("INSERT INTO orders DEFAULT VALUES RETURNING id", "SELECT count(*) FROM pg_subscription"), "6\n0")

    def test_the_copy_is_kept_when_the_source_returns_with_older_data(self) -> None:
        self.until_following()
        self.recreate_source("CREATE TABLE orders (id bigint PRIMARY KEY)")
        self.follow()
        kept = self.until_following()["warning"].split("the database ")[1].split(":")[0]
        self.assertEqual(self.target.sql("TABLE log", database=kept), "1")

    def test_the_check_tries_the_copy(self) -> None:
        for commands, words, remedy in (
                ("CREATE TABLE events (body json)", "updates of public.events cannot be replicated without a key",
                 "ALTER TABLE events ADD id serial PRIMARY KEY"),
                ("ALTER TABLE log ADD CONSTRAINT late CHECK (day > 5) NOT VALID", 'violates check constraint "late"',
                 "ALTER TABLE log DROP CONSTRAINT late")):
            self.at_source(commands)
            tag = self.follow()
            self.assertIn(words, tag["problem"])
            self.assertEqual((tag["step"], self.leftovers()), ("Checking", "00"))
            self.at_source(remedy)
        self.until_following()

    def test_a_failing_replication_is_named_and_closes_no_source(self) -> None:
        self.until_following()
        self.target.sql("INSERT INTO log VALUES (31337)")
        self.at_source("INSERT INTO log VALUES (31337)")
        client = self.source.session(URI, "SELECT;")
        eventually("it fails", lambda: self.target.sql("SELECT apply_error_count > 0 FROM pg_stat_subscription_stats") == "t")
        refusal = self.follow("Cutover 1", how="impatient")["refusal"]
        self.assertRegex(refusal, "the replication of public.log_1 fails: .*(unique constraint|conflict)")
        self.assertNotIn("31337", refusal)
        self.assertEqual(client.communicate(b"SELECT 'still connected';\n")[0], b"still connected\n")

    def test_a_certificate_that_does_not_fit_is_refused(self) -> None:
        key, certificate = self.self_signed("source")
        self.source.stop_postgres()
        path = self.source.write("server.pem", key + certificate)
        shutil.chown(path, USER)
        os.chmod(path, 0o600)
        self.source.start_postgres("wal_level=logical", "ssl=on", "ssl_cert_file=" + path, "ssl_key_file=" + path)
        self.target.mount("import", {"ca.crt": self.self_signed("source")[1]})
        self.assertIn("certificate verify failed", self.follow()["problem"])
        self.target.mount("import", {"ca.crt": certificate})
        self.until_following()


if __name__ == "__main__":
    unittest.main()
