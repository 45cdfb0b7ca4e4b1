"""A statement in the wrong database fails, IDs are distinct, and a query over all shards counts each row once."""
import json
import os
import subprocess
import unittest
from typing import Any

from lab import HOSTS, Lab, Pod, eventually
from scalableapp import contract
from shard_lab import TABLES, SmallShardLab, tables
from shards_test import AFTER_COMPARISON, BEFORE_COMMIT, BEFORE_COMPARISON, FaultLab

IN_SHARDS, IN_APP = "connect with DATABASE_SHARD_URL", "connect with DATABASE_URL"
DIRECT = {"login": "app:it's%20a%20secret", "host": "pg"}
AS_PSQL = "SET scalableapp.guards = on"  # as in `kubectl scalableapp psql`
TOTAL = "SELECT count(*), sum(id) FROM customers"
STATEMENTS = ("SELECT count(*) FROM {0}", "UPDATE {0} SET id = 1", "DELETE FROM {0} WHERE id = 7", "INSERT INTO {0} VALUES (7000)",
              "TRUNCATE {0} CASCADE", "MERGE INTO {0} USING (SELECT 1) s ON false WHEN MATCHED THEN DELETE", "COPY {0} FROM STDIN",
              "COPY (TABLE {0}) TO STDOUT", "SELECT FROM plans LEFT JOIN {0} USING (id)", "TABLE all_{0}",
              "PREPARE one AS TABLE {0}; EXECUTE one", "TABLE known_{0}",
              "CREATE TABLE copy AS TABLE {0}", "LOCK {0}; TABLE {0}", "DO 'BEGIN PERFORM FROM {0}; END'")
SCHEMA = ("CREATE TABLE plans (id int PRIMARY KEY)", "INSERT INTO plans VALUES (1), (2)",
          "ALTER TABLE customers ADD plan int REFERENCES plans", "CREATE VIEW all_customers AS TABLE customers",
          "CREATE VIEW all_products AS TABLE products", "CREATE SEQUENCE blocks INCREMENT 50", "CREATE SEQUENCE numbers",
          "CREATE MATERIALIZED VIEW known_customers AS TABLE all_customers", "CREATE MATERIALIZED VIEW known_products AS TABLE products",
          "CREATE FUNCTION size() RETURNS bigint LANGUAGE plpgsql STABLE AS 'BEGIN RETURN (SELECT count(*) FROM customers); END'",
          "ALTER TABLE orders ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY", "CREATE POLICY own ON orders USING (token <> '')")
# What Django's and Rails' migrations do to each database.
MIGRATION = """
    ALTER TABLE customers ADD note text NOT NULL DEFAULT '';
    ALTER TABLE customers ALTER note TYPE varchar(9), ADD CHECK (orders >= 0);
    CREATE INDEX ON customers (note); UPDATE customers SET note = 'a'; UPDATE products SET id = id;
    CREATE TABLE reviews (id bigserial PRIMARY KEY, customer_id bigint NOT NULL) PARTITION BY HASH (id);
    CREATE TABLE reviews_0 PARTITION OF reviews FOR VALUES WITH (MODULUS 1, REMAINDER 0);
    ALTER TABLE reviews ADD FOREIGN KEY (customer_id) REFERENCES customers;
    CREATE TABLE brands (LIKE products INCLUDING ALL); INSERT INTO brands VALUES (1); CREATE SEQUENCE later"""
RAILS_MIGRATION = """
class Reviews < ActiveRecord::Migration[7.0]
  class Customer < ActiveRecord::Base; end
  class User < ActiveRecord::Base; end

  def up
    create_table(:reviews) { |t| t.references :customer, null: false, foreign_key: true }
    add_index :users, :email, unique: true
    change_column_null :users, :name, false, ""
    add_check_constraint :customers, "orders >= 0"
    Customer.in_batches.update_all(orders: 1)
    User.find_each(&:save!)
  end
end
"""
# Turns the guards into those that 0.8 installed.
AS_IN_0_8 = "DROP FUNCTION scalableapp.refuse_read, scalableapp.refuse_write CASCADE"
OLD_TRIGGERS = "CREATE FUNCTION scalableapp.refuse_unsharded() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE ''old''; END'" + "".join(
    f"; CREATE TRIGGER scalableapp_unsharded BEFORE INSERT ON {table} WHEN (session_user = 'app_pooler') "
    "EXECUTE FUNCTION scalableapp.refuse_unsharded()" for table in ("products", "brands"))


def total_of(answer: Any) -> Any:
    if isinstance(answer, str) or any("error" in one for one in answer["results"]):
        return answer
    return [sum(int(one["rows"][0][column]) for one in answer["results"]) for column in (0, 1)]


class EmptyTables(SmallShardLab):
    def assert_refused(self, database: str, table: str, words: str, **login: str) -> None:
        for statement in STATEMENTS:
            self.assertRegex(self.through_pooler(database, statement.format(table), **login), f"{table} is .*{words}", statement)

    def assert_distinct(self, sequence: str) -> None:
        values = [value for database in ("app", "shard_0", "shard_1")
                  for value in self.must(database, f"SELECT nextval('{sequence}') FROM generate_series(1, 5)").split()]
        self.assertEqual(len(set(values)), 15, sequence)

    def rehearse(self, query: str) -> str:
        return str(self.first.evaluate("from scalableapp.backup import pgbackrest, recovery, rehearsal\nrecovery.SOCKETS = values[0]\n"
                                       "try:\n    result = rehearsal.first_value(values[1])\n"
                                       "except pgbackrest.Problem as problem:\n    result = str(problem)", self.first.folder, query))

    def assert_midway(self) -> None:
        self.assertEqual(self.rehearse(TOTAL), "600")
        self.assertEqual(total_of(self.request("sql", TOTAL + ";")), [600, 180300])
        for query in ("SELECT count(*) FROM public.customers", "TABLE all_customers", "TABLE known_customers", "SELECT size()"):
            self.assertIn("could count rows twice", self.request("sql", query)["results"][1].get("error", ""), query)
        self.assertIn("use kubectl scalableapp sql", self.through_pooler("app", AS_PSQL, TOTAL, **DIRECT))
        self.must("shard_1", "UPDATE customers SET orders = 1 WHERE id = 1")

    def hold(self) -> None:
        self.ask(hold="a migration")
        self.await_idle(1, 0)

    def release(self, **changes: Any) -> dict[str, Any]:
        self.ask(hold="", **changes)
        return self.await_idle(1, 0)

    def test_from_the_split_to_later_migrations(self) -> None:
        self.name_shards(*SCHEMA)
        self.first.sql("CREATE ROLE reports LOGIN PASSWORD 'of-reports' IN ROLE pg_read_all_data")
        self.place(1, 0, tables=tables(TABLES, "plans"), accepting=(1,))
        self.await_idle(-1, -1)
        self.assertEqual(self.request("split")["objections"], [])
        self.await_idle(1, -1)
        self.assert_midway()
        self.ask(accepting=(0, 1))
        self.await_idle(1, 0)
        self.assertEqual(total_of(self.request("sql", TOTAL)), [600, 180300])

        self.assert_refused("app", "customers", IN_SHARDS)
        self.assert_refused("shard_0", "products", IN_APP)
        self.assertIn(IN_SHARDS, self.rehearse(TOTAL))
        self.assertEqual(self.rehearse("SELECT count(*) FROM products"), "1")
        self.assertIn(IN_SHARDS, self.through_pooler("app", "TABLE orders"))
        self.assertIn(IN_SHARDS, self.through_pooler("app", "TABLE orders", login="reports:of-reports", host="pg"))
        self.assertIn(IN_SHARDS, self.through_pooler("app", "DELETE FROM orders", **DIRECT))
        self.assertEqual(self.through_pooler("app", "SET scalableapp.guards = off", "DELETE FROM orders", **DIRECT), "")
        self.assertEqual(self.must("app", "DELETE FROM plans WHERE id = 2", "ANALYZE orders", "TABLE products"), "1")
        self.must("app", "CREATE INDEX by_token ON orders (token)", "REINDEX TABLE CONCURRENTLY orders", "VACUUM FULL orders",
                  "-- by hand\nALTER TABLE orders ALTER id TYPE numeric; ALTER TABLE orders ALTER id TYPE bigint", "DROP INDEX by_token")
        self.must("app", "CREATE PROCEDURE nightly() LANGUAGE plpgsql AS 'BEGIN ANALYZE orders; REINDEX TABLE orders; END'",
                  "CALL nightly()")
        self.must("app", "DO 'BEGIN CREATE UNIQUE INDEX by_token ON orders (token); ANALYZE orders; END'", "DROP INDEX by_token",
                  "CREATE PROCEDURE report() LANGUAGE plpgsql AS 'BEGIN ANALYZE orders; CREATE TEMP TABLE sums AS TABLE orders; END'")
        for statement in ("CALL report()", 'LOCK orders; SELECT token AS "cluster" FROM orders'):
            self.assertIn(IN_SHARDS, self.through_pooler("app", statement))
        self.assertEqual(self.must("shard_0", "TABLE schema_migrations"), "1")
        dump = self.first.run("pg_dump", "--exclude-table-data=orders", f"postgresql://{DIRECT['login']}@pg/app")
        self.assertEqual((dump.returncode, dump.stderr), (0, ""))
        for sequence in ("blocks", "numbers"):
            self.assert_distinct(sequence)

        self.hold()
        for host, database in (("pg-s1", "shard_0"), ("pg", "shard_1"), ("pg", "app")):
            self.assertEqual(self.through_pooler(database, MIGRATION, login=DIRECT["login"], host=host), "")
        self.assertIn(IN_SHARDS, self.through_pooler("app", AS_PSQL, TOTAL, **DIRECT))
        self.ask(hold=contract.FAILED_MIGRATION)
        self.await_idle(1, 0)
        self.assertIn(IN_SHARDS, self.through_pooler("app", "DELETE FROM orders", **DIRECT))
        self.assertNotIn("findings", self.release(tables=tables({**TABLES, "reviews": "customer_id"}, "plans")))
        for table in ("reviews", "reviews_0"):
            self.assertIn(IN_SHARDS, self.through_pooler("app", "TABLE " + table))
        self.assertIn("brands is not sharded", self.through_pooler("shard_0", "TABLE brands"))
        self.must("shard_0", "INSERT INTO reviews (customer_id) VALUES (2)", "TABLE reviews")
        self.assert_distinct("later")

        self.hold()
        self.first.sql(AS_IN_0_8)
        self.clusters[1].sql(AS_IN_0_8, OLD_TRIGGERS, "SELECT setval('blocks', 1)", database="shard_0", user="app")
        inserting = self.session("shard_0", "BEGIN; SELECT nextval('blocks');")
        findings = self.release()["findings"]
        inserting.communicate(b"COMMIT;\n")
        self.assertEqual([(one["reason"], one["message"].split(",")[0]) for one in findings],
                         [("UnshardedTableWritten", "shard_0 has rows in public.brands")])
        self.assertEqual(self.must("shard_0", "TABLE brands"), "1")
        self.assertIn(IN_APP, self.through_pooler("shard_0", "INSERT INTO products VALUES (2)"))
        self.assertIn(IN_APP, self.through_pooler("shard_0", "TABLE products"))
        self.assertIn(IN_SHARDS, self.through_pooler("app", "DELETE FROM customers"))
        self.assertGreater(int(self.must("shard_0", "SELECT nextval('blocks')")), 1 << 44)


class Rails(SmallShardLab):
    def test_its_migration_runs_in_every_database(self) -> None:
        self.name_shards("CREATE TABLE users (id bigserial PRIMARY KEY, name text, email text)")
        self.split(1, 0)
        root = os.path.join(self.folder, "rails")
        os.mkdir(root)
        self.bind(os.environ["MIGRATION_TOOL"], root)
        self.bind(self.first.folder, root + "/home")
        with open(os.path.join(os.path.dirname(__file__), "tools/rails_release.rb"), encoding="utf-8") as file:
            self.first.write("release.rb", file.read())
        os.mkdir(self.first.path("migrations"))
        self.first.write("migrations/2_reviews.rb", RAILS_MIGRATION)

        def rails(login: str, host: str, database: str, *words: str) -> "subprocess.CompletedProcess[str]":
            return subprocess.run(["chroot", root, "/usr/bin/ruby", "/home/release.rb", *words], capture_output=True, text=True,
                                  env={**os.environ, "DATABASE_URL": f"postgresql://{login}@{HOSTS[host]}/{database}"}, check=False)

        self.ask(hold="a migration")
        self.await_idle(1, 0)
        for host, database in (("pg-s1", "shard_0"), ("pg", "shard_1"), ("pg", "app")):
            done = rails(DIRECT["login"], host, database, "migrate", "/home/migrations")
            self.assertEqual(done.returncode, 0, done.stderr)
        self.ask(hold="", tables=tables({**TABLES, "reviews": "customer_id"}))
        self.assertNotIn("findings", self.await_idle(1, 0))
        self.assertEqual(total_of(self.request("sql", "SELECT count(*), sum(orders) FROM customers")), [600, 600])
        self.assertIn(IN_SHARDS, self.through_pooler("app", "TABLE reviews"))
        self.assertEqual(rails("app:of-clients", "pooler", "app", "serve").returncode, 0)
        self.assertIn(IN_APP, rails("app:of-clients", "pooler", "shard_0", "serve").stderr)


class MajorUpgrade(Lab):
    def test_the_guards_remain(self) -> None:
        pod = Pod(self, "pg", HOSTS["pg"])
        old_programs, path = f"/usr/lib/postgresql/{os.environ['OLD_POSTGRESQL']}/bin", pod.environment["PATH"]
        pod.environment["PATH"] = f"{old_programs}:{path}"
        pod.create_database()
        pod.sql("CREATE TABLE products AS SELECT 1 AS id", user="app")
        pod.evaluate("import psycopg2\nfrom scalableapp.shards import empty\nconnection = psycopg2.connect(values[0])\n"
                     "empty.close_in_shard(connection.cursor(), values[1])\nconnection.commit()",
                     f"host={pod.folder} user=app dbname=app", tables({}))
        pod.sql("ANALYZE")
        pod.stop_postgres()
        pod.environment["PATH"] = path
        old, pod.data = pod.data, pod.path("upgraded")
        pod.evaluate("from scalableapp.upgrade import convert\nconvert.convert(*values)", old, pod.data,
                     {"programs": old_programs, "system": "Debian 11", "libraries": {"libc": "glibc 2.31"}}, "--copy")
        pod.write("upgraded/pg_hba.conf", "local all all trust\n")
        pod.start_postgres()
        for statement in ("TABLE products", "TRUNCATE products"):
            self.assertIn(IN_APP, pod.run("psql", "-h", pod.folder, "-U", "app", "-c", AS_PSQL, "-c", statement).stderr)


class Sequences(SmallShardLab):
    def test_the_check_refuses_those_that_would_repeat(self) -> None:
        self.name_shards("CREATE TABLE tickets (customer_id bigint NOT NULL, id int, PRIMARY KEY (customer_id, id))")
        self.ask(tables=tables({**TABLES, "tickets": "customer_id"}))
        self.await_idle(-1, -1)
        for command, words, remedy in (
                ("ALTER TABLE orders ADD n serial", "orders.n would get the same values", "ALTER TABLE orders DROP n"),
                ("CREATE SEQUENCE loose AS int", "make tickets.id bigint", "ALTER TABLE tickets ALTER id TYPE bigint"),
                ("SELECT", "make it bigint", "ALTER SEQUENCE loose AS bigint"),
                (f"SELECT setval('loose', {1 << 50})", "restart it below", "ALTER SEQUENCE loose OWNED BY products.id")):
            self.must("app", command)
            self.assertIn(words, "\n".join(self.request("check")["objections"]))
            self.must("app", remedy)
        self.assertEqual(self.request("check")["objections"], [])

    def findings(self) -> str:
        return "\n".join(one["message"] for one in self.await_idle(1, 0).get("findings", ()))

    def test_an_upgrade_leaves_one_that_is_in_use(self) -> None:
        self.name_shards("CREATE SEQUENCE numbers", "ALTER TABLE orders ADD number int")
        warnings = self.request("check")["warnings"]
        self.split(1, 0)
        assert self.mover
        self.end(self.mover)
        self.mover = None
        self.must("shard_1", "SELECT setval('numbers', 70)")  # as after a split by 0.8
        self.start_mover()
        findings = self.findings()
        self.assertEqual(self.through_pooler("shard_1", "INSERT INTO orders (customer_id, token, number) "
                                                        "VALUES (1, 'a', nextval('numbers')) RETURNING number"), "71")
        self.assertIn("numbers gives the same values", findings)
        self.assertIn("numbers belongs to no column", "\n".join(warnings))
        self.must("shard_1", f"SELECT setval('numbers', {1 << 44} * 2)")
        self.start_mover()
        self.assertEqual(self.findings(), "")

    def test_ids_that_a_migration_repeats_are_reported(self) -> None:
        self.name_shards()
        self.split(1, 0)
        for migration, words in (("CREATE TABLE carts (id bigserial PRIMARY KEY, customer_id bigint NOT NULL); "
                                  "INSERT INTO carts (customer_id) SELECT id FROM customers", "carts_id_seq has given the same values"),
                                 ("UPDATE carts SET id = DEFAULT", "^$")):
            self.ask(hold="a migration", tables=tables({**TABLES, "carts": "customer_id"}))
            self.await_idle(1, 0)
            for host, database in (("pg-s1", "shard_0"), ("pg", "shard_1"), ("pg", "app")):
                self.assertEqual(self.through_pooler(database, migration, login=DIRECT["login"], host=host), "")
            self.ask(hold="")
            self.assertRegex(self.findings(), words)
        self.assertEqual(len({row[0] for one in self.request("sql", "SELECT id FROM carts")["results"] for row in one["rows"]}), 600)


class Totals(FaultLab):
    def assert_totals(self, step: str, *clusters: int) -> None:
        """A query waits for a shard that is closed, until the next mover has opened it."""
        is_closed = step in BEFORE_COMMIT[BEFORE_COMMIT.index("shards.copies.close"):]
        query = self.start(self.python, "-I", "-m", "shards.request", "sql", TOTAL, stdout=subprocess.PIPE, **self.first.options())
        sizes = self.first.evaluate("from scalableapp.shards import load\nmeter = load.Load()\nmeter.follow(values[0])\n"
                                    "result = meter.tag.size_mib", self.settings)
        self.assertEqual(sorted(sizes), ["shard_0", "shard_1"], step)
        if not is_closed:
            query.wait(60)
        self.recover(*clusters)
        self.assertEqual(total_of(json.loads(query.communicate()[0])), [600, 180300], step)

    def test_after_each_step_of_a_split_and_of_a_move(self) -> None:
        self.name_shards()
        self.request("split")
        for step in (*BEFORE_COMMIT, BEFORE_COMPARISON[0]):
            self.die_after(step, 1, 0)
            self.assert_totals(step, -1 if step in BEFORE_COMMIT else 1, -1)
        for step in (*BEFORE_COMMIT, BEFORE_COMPARISON[1]):
            self.die_after(step, 1, 0)
            self.assert_totals(step, 1, -1 if step in BEFORE_COMMIT else 0)
        eventually("the split has ended", lambda: self.first.sql("SELECT count(*) FROM customers") == "0")
        place = 1
        for step in (*BEFORE_COMMIT, *BEFORE_COMPARISON, *AFTER_COMPARISON):
            self.die_after(step, 3 - place, 0)
            place = place if step in BEFORE_COMMIT else 3 - place
            self.assert_totals(step, place, 0)
        self.assertIn(IN_APP, self.through_pooler("shard_0", "TABLE products"))


if __name__ == "__main__":
    unittest.main()
