"""A real server that runs out of IDs and keys, or whose VACUUM is held back. pg_resetwal stands for the months."""
import os
import re
import unittest
from typing import Any

from lab import USER, Lab, Pod, eventually, sh

FIND = "from scalableapp import age\nwatch = age.Watch(values[0])\nwatch.follow(True, 0)\nresult = watch.tag() or ()"
# Looks twice, seven hours apart by the member's clock, and runs a program in between.
FIND_LATER = ("import subprocess\nfrom scalableapp import age\nwatch = age.Watch(values[0])\nwatch.follow(True, 0)\n"
              "assert not watch.tag()\nsubprocess.run(values[1], check=True, capture_output=True)\n"
              "watch.follow(True, 7 * 3600)\nresult = watch.tag() or ()")
SETTINGS = ("wal_level=logical", "max_prepared_transactions=1", "autovacuum_naptime=1")


class Age(Lab):
    def setUp(self) -> None:
        super().setUp()
        self.server = Pod(self, "pg")
        self.server.create_database(*SETTINGS)

    def findings(self) -> dict[str, str]:
        return {one["reason"]: one["message"] for one in self.server.evaluate(FIND, self.server.data)}

    def add_standby(self, slot: str = "reports") -> Pod:
        standby = Pod(self, "standby", "127.0.1.6")
        sh("pg_basebackup", "-h", self.server.folder, "-U", "postgres", "-RNC", "-S", slot, "-c", "fast", "-D", standby.data,
           **standby.options())
        standby.start_postgres(*SETTINGS, "hot_standby_feedback=on", "wal_receiver_status_interval=1")
        return standby


class Ids(Age):
    def skip_to(self, option: str, value: str, file: str, *settings: str) -> None:
        self.server.stop_postgres()
        sh("pg_resetwal", option, value, self.server.data, **self.server.options())
        os.chown(self.server.write("pgdata/" + file, bytes(1 << 18)), USER, USER)
        self.server.start_postgres(*SETTINGS, *settings)

    def skip_transactions(self, files: int, *settings: str) -> None:
        self.skip_to("-x", str(files << 20), f"pg_xact/{files:04X}", *settings)

    def test_a_forgotten_slot_is_named_and_the_advice_brings_writes_back(self) -> None:
        self.server.sql("SELECT pg_create_logical_replication_slot('forgotten', 'pgoutput')")
        self.skip_transactions(1100, "autovacuum_freeze_max_age=1500000000")
        self.assertEqual(self.findings(), {}, "autovacuum is not due yet")
        self.skip_transactions(1101)
        self.assertRegex(self.findings()["TransactionIdsRunningOut"], "^50 % .* slot 'forgotten'")
        self.skip_transactions(2045)
        self.server.sql("SELECT txid_current()")
        self.assertNotIn("Wraparound", self.findings())
        self.skip_transactions(2046)
        self.assertRaisesRegex(AssertionError, "wraparound", self.server.sql, "SELECT txid_current()")
        self.server.sql(*re.findall("`(.*?)`", self.findings()["Wraparound"]))
        eventually("every database is frozen", lambda: not self.findings(), 300)
        self.server.sql("SELECT txid_current()")

    def test_multixacts_run_out_of_members_and_of_ids(self) -> None:
        empty = self.server.write("empty", "")
        for number in range(1, 62000):
            os.link(empty, f"{self.server.data}/pg_multixact/members/unread-{number}")
        self.assertRegex(self.findings()["MultixactsRunningOut"], "^75 % .*No slot")
        self.skip_to("-m", f"{0x7400 << 16},1", "pg_multixact/offsets/7400", "autovacuum=off",
                     "autovacuum_multixact_freeze_max_age=2000000000")
        self.assertRegex(self.findings()["MultixactsRunningOut"], "^90 % of the multixacts")

    def test_each_holder_is_named(self) -> None:
        def advice() -> str:
            self.server.sql(*["SELECT txid_current()"] * 20)
            return str(self.server.evaluate("from scalableapp import age, sql\nage.WARNING_AGE = 20\n"
                                            "with sql.superuser() as cursor: result = age.advice(cursor, 'app', False)"))

        self.server.sql("BEGIN", "CREATE TABLE t ()", "PREPARE TRANSACTION 'it''s'")
        self.server.session(f"host={self.server.folder} user=app", "BEGIN; SELECT txid_current();")
        for holder in ("A prepared transaction", "A transaction in the database app"):
            self.assertIn(holder, text := advice())
            self.server.sql(*re.findall("`(.*?)`", text))
        self.assertIn("No slot", advice())
        standby = self.add_standby()
        standby.session(f"host={standby.folder} user=app", "BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1;")
        eventually("the standby is named", lambda: "The standby 'reports'" in advice())


class Holders(Age):
    def work(self) -> None:
        self.server.sql(*["SELECT txid_current()"] * 120)

    def session(self, text: str, name: str = "shop") -> Any:
        return self.server.session(f"host={self.server.folder} user=app application_name={name}", text)

    def after_hours(self, *meanwhile: str) -> str:
        found = self.server.evaluate(FIND_LATER, self.server.data, meanwhile or ("true",))
        return "".join(f"{one['reason']}: {one['message']}" for one in found)

    def apply_remedy(self, message: str) -> None:
        self.server.sql(*re.findall("`(.*?)`", message))

    def await_feedback(self, condition: str) -> None:
        query = f"SELECT {condition} FROM pg_replication_slots WHERE slot_name = 'reports'"
        eventually("the standby's feedback arrives", lambda: self.server.sql(query) == "t")

    def test_a_transaction_is_named_and_not_those_who_inherit_its_age(self) -> None:
        def when_overdue() -> str:
            """PostgreSQL's clock cannot be set, so the limit is."""
            found = self.server.evaluate("from scalableapp import holders\nholders.HELD_HOURS = 1e-9\n" + FIND, self.server.data)
            return "".join(one["message"] for one in found)

        self.add_standby()
        bystander = self.session("SELECT 1;")
        self.session("BEGIN; SELECT txid_current();", "forgotten")
        pid = self.server.sql("SELECT pid FROM pg_stat_activity WHERE application_name = 'forgotten'")
        self.work()
        self.await_feedback("age(xmin) >= 100")
        bystander.stdin.write(b"SELECT pg_sleep(600);\n")
        bystander.stdin.flush()
        eventually("the query runs", lambda: self.server.sql("SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'") == "1")
        self.assertEqual(self.after_hours(), "", "the transaction is young by the server's clock, and the others only wait for it")
        self.assertIn(f"pg_terminate_backend({pid})", message := when_overdue())
        self.assertEqual(when_overdue(), message)
        self.server.sql("SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity WHERE wait_event = 'PgSleep'")
        self.apply_remedy(message)
        self.await_feedback("age(xmin) < 100")
        self.assertEqual(when_overdue(), "")

        self.server.sql("BEGIN", "CREATE TABLE t ()", "PREPARE TRANSACTION 'lost'")
        self.work()
        self.assertIn("ROLLBACK PREPARED 'lost'", when_overdue())

    def test_a_connected_consumer_is_not_blamed_for_a_transaction(self) -> None:
        self.server.sql("SELECT pg_create_logical_replication_slot('changes', 'test_decoding')")
        self.server.start("pg_recvlogical", "-h", self.server.folder, "-U", "postgres", "-d", "app", "-S", "changes", "--start",
                          "-f", "/dev/null")
        eventually("the consumer connects", lambda: self.server.sql("SELECT active FROM pg_replication_slots") == "t")
        self.server.sql("SELECT txid_current()")
        self.session("BEGIN; SELECT txid_current();")
        self.work()
        code = "from scalableapp import holders, sql\nwith sql.superuser() as cursor:\n    result = holders.likeliest_first(cursor)"
        transaction, consumer = self.server.evaluate(code)
        self.assertEqual((transaction[0], consumer[0]), ("transaction", "consumer"))
        self.assertGreater(consumer[3], transaction[3], "the slot is the older one")

    def test_the_slot_of_the_other_region_is_not_offered_for_dropping(self) -> None:
        standby = self.add_standby("scalableapp_region")
        eventually("the feedback arrives", lambda: self.server.sql("SELECT xmin IS NOT NULL FROM pg_replication_slots") == "t")
        standby.sql("SELECT pg_promote()")
        self.work()
        self.assertRegex(self.after_hours(), "The other region .*`geo.regions`$")

    def test_snapshots_slots_and_standbys_are_named_after_six_hours(self) -> None:
        self.session("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1;")
        self.work()
        self.assertRegex(message := self.after_hours(), "^VacuumHeldBack: .* A transaction in the database app .* dump")
        self.apply_remedy(message)
        self.server.sql("SELECT pg_create_logical_replication_slot('forgotten', 'pgoutput')")
        self.work()
        self.assertIn("The replication slot 'forgotten'", message := self.after_hours())
        self.apply_remedy(message)
        standby = self.add_standby()
        standby.session(f"host={standby.folder} user=app", "BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1;")
        self.work()
        self.await_feedback("age(xmin) >= 100")
        self.assertIn("The standby 'reports'", self.after_hours())

    def test_a_busy_database_and_the_copy_of_a_shard_get_no_warning(self) -> None:
        pgbench = ("pgbench", "-h", self.server.folder, "-U", "app")
        sh(*pgbench, "-i", "app", **self.server.options())
        self.add_standby()
        self.server.sql("SELECT pg_create_logical_replication_slot('scalableapp_shard_move', 'pgoutput')")
        self.session("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1;", "scalableapp-mover")
        self.session("BEGIN; SELECT 1;", "holds-no-snapshot")
        self.work()
        self.server.start(*pgbench, "-n", "-c", "4", "-R", "100", "-T", "600", "app")
        eventually("the clients work", lambda: self.server.sql("SELECT count(*) > 100 FROM pgbench_history") == "t")
        caught_up = ("DO $$ DECLARE since xid := pg_snapshot_xmin(pg_current_snapshot())::xid; BEGIN WHILE (SELECT age(xmin) > age(since) "
                     "IS NOT FALSE FROM pg_replication_slots WHERE slot_name = 'reports') LOOP PERFORM pg_sleep(0.1); END LOOP; END $$")
        self.assertEqual(self.after_hours("psql", "-h", self.server.folder, "-U", "postgres", "-c", caught_up), "")


class Extensions(Age):
    def test_an_older_one_is_named_until_it_is_updated(self) -> None:
        self.server.sql("CREATE EXTENSION pg_trgm", "CREATE EXTENSION ltree",
                        "UPDATE pg_extension SET extversion = '1.99' WHERE extname = 'ltree'")
        self.assertEqual(self.findings(), {}, "one is current, and the other is newer than the image's")
        self.server.sql("CREATE EXTENSION citext VERSION '1.4'", "CREATE EXTENSION hstore VERSION '1.4'")
        self.assertRegex(self.findings()["ExtensionOutdated"], "^the extension citext in the database app has version 1.4,.*extensions: 1$")
        for _ in range(2):
            self.server.sql(*re.findall("`(.*?)`", self.findings()["ExtensionOutdated"]))
        self.assertEqual(self.findings(), {})


class Sequences(Age):
    def test_the_narrowest_column_counts(self) -> None:
        self.server.sql("CREATE TABLE young (id serial); SELECT setval('young_id_seq', 1600000000)", "CREATE TABLE unused (id serial)",
                        "CREATE SEQUENCE ring MAXVALUE 9 CYCLE; SELECT setval('ring', 9)",
                        "CREATE TABLE sharded (id serial CONSTRAINT scalableapp_shard CHECK (id % 2 = 0))",
                        "SELECT setval('sharded_id_seq', 2147483647)",
                        "CREATE TABLE wide (id bigserial PRIMARY KEY); SELECT setval('wide_id_seq', 1650000000)", user="app")
        self.assertEqual(self.findings(), {})
        for change, message in (
                ("CREATE TABLE items (wide_id int REFERENCES wide)", "wide_id_seq .* 75 % .* public.items.wide_id to bigint"),
                ("CREATE SEQUENCE down AS smallint INCREMENT -1; SELECT setval('down', -27000)", "down .* 80 % .*MINVALUE.*: 1$"),
                ("CREATE TABLE t (id int GENERATED ALWAYS AS IDENTITY); SELECT setval('t_id_seq', 1900000000)", "85 % .* public.t.id "),
                ("ALTER TABLE young ALTER id TYPE bigint; SELECT setval('young_id_seq', 2147483647)", "used 100 % .*migration, run")):
            self.server.sql(change, user="app")
            (reason, text), = self.findings().items()
            self.assertRegex(f"{reason}: {text}", "^SequenceRunningOut: .*" + message)
        self.server.sql(*re.findall("`(.*?)`", text), user="app")
        self.assertNotIn("young", self.findings()["SequenceRunningOut"])


if __name__ == "__main__":
    unittest.main()
