"""An import between two real servers, by a login that is no superuser. Each step runs in a new process, as after a failover."""
import subprocess
import unittest
from typing import Any

from lab import HOSTS, Lab, Pod, eventually

URI = "postgresql://shop:p%3Aw%5Cd@source/shop"
FOLLOW = """
import os
from mover import importer, move
move.CATCH_UP_SECONDS = 3 if values[2] == 'impatient' else 60
if values[2] == 'killed':
    move.Move._copy_sequences = lambda *_: print('null', flush=True) or os._exit(0)
one = importer.Importer()
one.follow({'id': values[1], 'request': values[0]}, True)
result = one.tag()"""
SCHEMA = ('CREATE SCHEMA "a b"', 'CREATE TABLE "a b"."{0}%s" (id serial PRIMARY KEY, name citext)',
          """INSERT INTO "a b"."{0}%s" (name) VALUES ('Ünï')""", "CREATE TABLE orders (id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY)",
          "CREATE TABLE log (day int PRIMARY KEY) PARTITION BY RANGE (day)", "CREATE TABLE log_1 PARTITION OF log DEFAULT",
          "INSERT INTO log VALUES (1)", "CREATE MATERIALIZED VIEW days AS SELECT count(*) FROM log")


class Import(Lab):
    def setUp(self) -> None:
        super().setUp()
        self.source, self.target = Pod(self, "source", HOSTS["source"]), Pod(self, "pg", HOSTS["pg"])
        self.source.create_database("wal_level=logical")
        self.target.create_database("wal_retrieve_retry_interval=200ms", "wal_receiver_status_interval=1s")
        self.source.sql("CREATE ROLE shop LOGIN REPLICATION PASSWORD 'p:w\\d'", "CREATE DATABASE shop OWNER shop")
        self.at_source("CREATE EXTENSION citext", "CREATE EXTENSION pg_buffercache", user="postgres")
        self.at_source(*SCHEMA)
        self.target.mount("import", {"uri": "\ufeff" + URI + "\r\n"})

    def at_source(self, *commands: str, user: str = "shop") -> str:
        return self.source.sql(*commands, database="shop", user=user)

    def follow(self, request: str = "", identity: str = "first", how: str = "") -> Any:
        return self.target.evaluate(FOLLOW, request, identity, how)

    def until_following(self) -> Any:
        return eventually("the copy follows", lambda: (tag := self.follow())["step"] == "Following" and tag)

    def leftovers(self) -> str:
        return self.source.sql("SELECT count(*) FROM pg_replication_slots") + self.target.sql("SELECT count(*) FROM pg_subscription")

    def test_no_acknowledged_write_is_lost(self) -> None:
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
        self.assertIsNotNone(other.poll())
        self.target.sql("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE wait_event = 'PgSleep'")

        self.assertEqual(self.follow("CancelImport 4")["step"], "Cancelled")
        self.assertEqual(self.leftovers() + self.at_source("SELECT count(*) FROM pg_publication"), "000")
        self.assertEqual(self.target.sql("SELECT to_regclass('orders') IS NULL"), "t")
        self.assertEqual([self.follow()["step"], self.follow(identity="second")["step"]], ["Cancelled", "Copying"])

    def test_what_cannot_be_replicated_is_named_before_anything_is_touched(self) -> None:
        for commands, undo, words in (
                ("CREATE TABLE notes (n int)", "DROP TABLE notes", "without a primary key, updates of public.notes"),
                ("ALTER TABLE orders SET UNLOGGED", "ALTER TABLE orders SET LOGGED", "SET LOGGED for public.orders"),
                ("ALTER TABLE orders FORCE ROW LEVEL SECURITY", "ALTER TABLE orders NO FORCE ROW LEVEL SECURITY", "would hide rows"),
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


if __name__ == "__main__":
    unittest.main()
