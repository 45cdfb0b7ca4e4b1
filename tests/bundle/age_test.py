"""A real server that runs out of IDs and keys. pg_resetwal stands for the months."""
import os
import re
import unittest

from lab import USER, Lab, Pod, eventually, sh

FIND = "from scalableapp import age\nwatch = age.Watch(values[0])\nwatch.follow(True, 0)\nresult = watch.tag() or ()"
SETTINGS = ("wal_level=logical", "max_prepared_transactions=1", "autovacuum_naptime=1")


class Age(Lab):
    def setUp(self) -> None:
        super().setUp()
        self.server = Pod(self, "pg")
        self.server.create_database(*SETTINGS)

    def findings(self) -> dict[str, str]:
        return {one["reason"]: one["message"] for one in self.server.evaluate(FIND, self.server.data)}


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
        standby = Pod(self, "standby", "127.0.1.6")
        sh("pg_basebackup", "-h", self.server.folder, "-U", "postgres", "-RNC", "-S", "reports", "-c", "fast", "-D", standby.data,
           **standby.options())
        standby.start_postgres(*SETTINGS, "hot_standby_feedback=on", "wal_receiver_status_interval=1")
        standby.session(f"host={standby.folder} user=app", "BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1;")
        eventually("the standby is named", lambda: "The standby 'reports'" in advice())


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
