"""What logical replication does not carry arrives all the same, or is refused beforehand."""
import time
import unittest

from lab import eventually, get
from scalableapp import contract
from shard_lab import SERVER, TABLES, SmallShardLab, tables

TICKETS = """
    CREATE TABLE tickets (id bigserial PRIMARY KEY, code text, state text CONSTRAINT known CHECK (state IN ('open')), owner text);
    CREATE INDEX tickets_code ON tickets (code); INSERT INTO tickets (code, state) VALUES ('a', 'open');
    ALTER TABLE tickets ENABLE ROW LEVEL SECURITY; CREATE POLICY own ON tickets USING (true); CREATE SEQUENCE numbers;
    CREATE FUNCTION tax() RETURNS numeric LANGUAGE sql RETURN 0.19; CREATE MATERIALIZED VIEW totals AS SELECT count(*) FROM tickets"""
# Each leaves the names of all relations and columns as they were.
CHANGES = ["ALTER TABLE tickets DROP CONSTRAINT known, ADD CONSTRAINT known CHECK (state IN ('open', 'closed'))",
           "DROP INDEX tickets_code; CREATE UNIQUE INDEX tickets_code ON tickets (code)",
           "ALTER POLICY own ON tickets USING (owner = current_user)", "CREATE DOMAIN email AS text", "CREATE SCHEMA reports",
           "CREATE OR REPLACE FUNCTION tax() RETURNS numeric LANGUAGE sql RETURN 0.21", "ALTER SEQUENCE numbers INCREMENT BY 3",
           "ALTER TABLE tickets SET (fillfactor = 70)", "COMMENT ON TABLE tickets IS 'of support'",
           "ALTER TABLE tickets ALTER code TYPE text USING upper(code)"]
NOTES = ("CREATE TABLE notes_config (n serial PRIMARY KEY, is_builtin bool); INSERT INTO notes_config VALUES (0, true); "
         "SELECT pg_extension_config_dump('notes_config', 'WHERE NOT is_builtin'); CREATE TABLE notes_log (line text)")


class InAMove(SmallShardLab):
    def test_what_changes_during_the_copy_arrives(self) -> None:
        self.add_extension("notes", NOTES)
        self.create_empty_shards(0, 1, extensions=["notes"])
        self.first.sql("GRANT ALL ON notes_config, notes_config_n_seq, notes_log TO app", database="shard_0")
        self.must("shard_0", TICKETS, "CREATE EXTENSION hstore", "INSERT INTO notes_config (is_builtin) VALUES (false)")
        with self.slow_copy(1, 1):
            self.must("shard_0", *CHANGES, "ALTER DATABASE shard_0 SET lock_timeout = '7s'")
            schema = self.first.schema_of("shard_0")
            reader = self.session("shard_0", "BEGIN;")
        self.await_problem("blocks the pause")
        self.must("shard_0", "INSERT INTO tickets (code) VALUES ('b')", "REFRESH MATERIALIZED VIEW totals",
                  "INSERT INTO notes_config (is_builtin) VALUES (false)", "INSERT INTO notes_log VALUES ('undeclared')")
        reader.communicate(b"COMMIT;\n")
        tag = self.await_idle(1, 1)
        self.assertEqual((tag["kept"], self.leftovers(), self.clusters[1].schema_of("shard_0")), ([], [], schema))
        self.assertEqual(self.must("shard_0", "SELECT code FROM tickets ORDER BY id", "TABLE totals", "SHOW lock_timeout",
                                   "SELECT n FROM notes_config ORDER BY n", "SELECT nextval('notes_config_n_seq')", "TABLE notes_log",
                                   "DROP EXTENSION hstore").split(), ["A", "b", "2", "7s", "0", "1", "2", "3", "undeclared"])
        self.assertGreater(tag["typeChanges"], 0)


class EachChange(SmallShardLab):
    def test_alone_it_makes_the_copy_start_again(self) -> None:
        self.create_empty_shards(0, 1)
        self.must("shard_0", TICKETS)
        for number, change in enumerate(CHANGES):
            with self.slow_copy(1 - number % 2, 1):
                self.must("shard_0", change)
                schema = self.clusters[number % 2].schema_of("shard_0")
            tag = self.await_idle(1 - number % 2, 1)
            self.assertEqual((tag["kept"], self.clusters[1 - number % 2].schema_of("shard_0")), ([], schema), change)

    def test_an_index_that_is_being_built_arrives(self) -> None:
        self.create_empty_shards(0, 1)
        self.must("shard_0", TICKETS)
        reader = self.session("shard_0", "BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1;")  # the build waits for its snapshot
        build = self.first.start("psql", "postgresql://app:of-clients@pooler/shard_0", "-qc",
                                 "CREATE UNIQUE INDEX CONCURRENTLY tickets_owner ON tickets (owner)")
        eventually("the build runs", lambda: self.first.sql("SELECT 1 FROM pg_index WHERE NOT indisvalid", database="shard_0"))
        self.place(1, 1)
        eventually("the copy has a schema", lambda: self.clusters[1].run(
            "psql", "-h", self.clusters[1].folder, "-U", "postgres", "shard_0", "-c", "TABLE tickets").returncode == 0)
        reader.communicate(b"COMMIT;\n")
        self.assertEqual(build.wait(30), 0)
        self.assertNotIn("typeChanges", self.await_idle(1, 1))
        self.assertEqual(self.must("shard_0", "SELECT count(*) FROM pg_indexes WHERE indexname = 'tickets_owner'"), "1")

    def test_a_transaction_that_takes_long_to_apply_arrives(self) -> None:
        self.create_empty_shards(0, 1)
        self.must("shard_0", TICKETS)
        with self.slow_copy(1, 1):
            target = self.clusters[1]
            blocker = target.session(f"host={target.folder} user=postgres dbname=shard_0", "BEGIN; SELECT FROM tickets FOR UPDATE;")
            self.must("shard_0", "UPDATE tickets SET code = 'late'")
            sender = self.first.sql("SELECT pid FROM pg_stat_replication")
            time.sleep(7)  # longer than the members' wal_sender_timeout
            self.assertEqual(self.first.sql("SELECT pid FROM pg_stat_replication"), sender)
            blocker.communicate(b"COMMIT;\n")
        self.await_idle(1, 1)
        self.assertEqual(self.must("shard_0", "SELECT code FROM tickets"), "late")

    def test_a_failing_replication_is_named_without_values(self) -> None:
        self.create_empty_shards(0, 1)
        self.must("shard_0", TICKETS, "ALTER TABLE tickets ADD UNIQUE (owner)")
        with self.slow_copy(1, 1):
            self.clusters[1].sql("INSERT INTO tickets (id, owner) VALUES (99, 'private')", database="shard_0")
            self.must("shard_0", "INSERT INTO tickets (owner) VALUES ('private')")
            problem = self.await_tag("it fails", lambda tag: "the replication of public.tickets fails" in tag.get("problem", ""))["problem"]
            self.assertNotIn("private", problem)
        self.assertEqual(self.await_idle(1, 1)["kept"], [])


class InASplit(SmallShardLab):
    def objections(self) -> str:
        return "\n".join(self.request("check")["objections"])

    def test_the_check_names_what_would_stay_behind_or_fail(self) -> None:
        self.name_shards()
        for commands, words, remedy in (
                ("ALTER TABLE orders ADD scan oid; SELECT lo_create(7)", "orders.scan can refer to large objects",
                 "ALTER TABLE orders DROP scan"),
                ("CREATE FUNCTION sold() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN UPDATE products SET id = id; RETURN NULL; END'; "
                 "CREATE TRIGGER sold AFTER INSERT ON orders EXECUTE FUNCTION sold()", "writes to public.products, which stays in `app`",
                 "DROP FUNCTION sold CASCADE"),
                ("ALTER TABLE customers ADD CONSTRAINT ordered CHECK (orders > 0) NOT VALID",
                 'refuses a copy of public.customers: new row for relation "customers" violates check constraint "ordered"',
                 "ALTER TABLE customers DROP CONSTRAINT ordered")):
            self.must("app", commands)
            self.assertIn(words, self.objections())
            self.must("app", remedy)
        self.must("app", "CREATE TABLE notes (customer varchar(9) PRIMARY KEY)")
        self.ask(tables=tables({**TABLES, "notes": "customer"}))
        self.await_idle(-1, -1)
        found = self.request("check")
        self.assertRegex(" ".join(found["warnings"]), "'42' of notes are in different shards")
        self.assertEqual((found["objections"], self.leftovers()), ([], []))
        self.assertRegex(found["estimate"], f"reads 1 MiB {2 * self.shards + 1} times .* about 1 min")

    def test_a_long_write_of_another_shard_pauses_nobody_for_long(self) -> None:
        self.name_shards()
        self.request("split")
        with self.ledger("a long transaction in another shard") as found:
            with self.slow_copy(1, 0):
                job = self.session("shard_1", "BEGIN; INSERT INTO orders (customer_id, token) VALUES (1, 'of a batch job');")
            self.await_problem("a long transaction writes to public.orders")
            self.await_orders()
            job.communicate(b"ROLLBACK;\n")
            self.await_tag("a migration has to wait for the split", lambda tag: tag.get("splitFirst"))
            self.await_idle(1, 0)
        self.assert_nothing_lost(found)
        self.assertEqual(found["errors"], {})
        self.assertLess(found["longestWait"], 10)  # a pause that waited for that transaction would end only with the poolers' limit

    def test_a_table_with_a_generated_column_stays_writable(self) -> None:
        self.name_shards("ALTER TABLE orders ADD words tsvector GENERATED ALWAYS AS (to_tsvector('simple', token)) STORED",
                         "INSERT INTO orders (customer_id, token) VALUES (1, 'a'), (2, 'a'), (2, 'b')")
        self.assertEqual(self.request("split")["objections"], [])
        with self.slow_copy(1, 0):
            self.must("shard_0", "UPDATE orders SET token = 'c' WHERE token = 'b'", "DELETE FROM orders WHERE token = 'a'")
        self.assertEqual(self.await_idle(1, 0)["kept"], [])
        self.assertEqual(self.must("shard_0", "SELECT words FROM orders", "SELECT count(*) FROM pg_indexes WHERE tablename = 'orders'"),
                         "'c':1\n1")


class Rules(SmallShardLab):
    def await_finding(self, reason: str, words: str) -> None:
        self.ask(hold="a migration")
        self.await_idle(1, 0)
        self.ask(hold="")
        self.await_tag(reason, lambda tag: any(one["reason"] == reason and words in one["message"] for one in tag.get("findings", ())))

    def migrate(self, command: str, **changes: object) -> None:
        """As the migration Job does: directly, in every database, while the mover holds still."""
        self.ask(hold="a migration")
        self.await_idle(1, 0)
        for cluster, database in ((0, "app"), (1, "shard_0"), (0, "shard_1")):
            self.clusters[cluster].sql(command, database=database, user="app")
        self.ask(hold="", **changes)
        self.await_idle(1, 0)

    def assert_distinct(self, table: str, column: str) -> None:
        values = [value for shard in (0, 1) for value in self.must(
            f"shard_{shard}", f"INSERT INTO {table} (customer_id) SELECT {shard} FROM generate_series(1, 9) RETURNING {column}").split()]
        self.assertEqual(len(set(values)), 18, f"{table}.{column}")

    def test_they_outlive_the_split(self) -> None:
        self.name_shards("CREATE SEQUENCE numbers", "CREATE TABLE invoices (id bigint GENERATED BY DEFAULT AS IDENTITY (INCREMENT BY 50) "
                         "PRIMARY KEY, customer_id bigint NOT NULL, number bigint DEFAULT nextval('numbers'))")
        sharded = {**TABLES, "invoices": "customer_id"}
        self.ask(tables=tables(sharded))
        self.await_idle(-1, -1)
        self.split(1, 0)
        for column in ("id", "number"):
            self.assert_distinct("invoices", column)
        self.assertIn("products is not sharded", self.through_pooler("shard_0", "UPDATE products SET id = 2"))

        self.migrate("CREATE TABLE reviews (id bigserial PRIMARY KEY, customer_id bigint NOT NULL); "
                     "ALTER TABLE invoices ADD line bigserial")
        self.assert_distinct("invoices", "line")
        self.assertIn("reviews is not sharded", self.through_pooler("shard_0", "INSERT INTO reviews VALUES (1, 2)"))
        self.ask(tables=tables({**sharded, "reviews": "customer_id"}))
        self.assertNotIn("findings", self.await_idle(1, 0))
        self.assert_distinct("reviews", "id")
        self.assertIn("scalableapp_shard", self.through_pooler("shard_0", "INSERT INTO reviews (customer_id) VALUES (7)"))
        self.assertIn("DATABASE_SHARD_URL", self.through_pooler("app", "INSERT INTO reviews (customer_id) VALUES (7)"))
        self.migrate("SELECT setval('reviews_id_seq', 5000)")
        self.assert_distinct("reviews", "id")

        self.clusters[1].sql("ALTER TABLE orders ADD note text", database="shard_0", user="app")
        self.await_finding("SchemasDiffer", "shard_0 has public.orders.note text, and shard_1 does not")
        self.clusters[1].sql("DROP FUNCTION scalableapp.refuse_read, scalableapp.refuse_write CASCADE; INSERT INTO products VALUES (2)",
                             database="shard_0")
        self.await_finding("UnshardedTableWritten", "shard_0 has rows in public.products")  # as in a shard of an earlier release
        self.must("shard_0", "INSERT INTO products VALUES (3)")
        self.ask(tables=tables({**sharded, "products": "id"}))
        self.await_finding("RowsInWrongDatabase", "products is in `sharding.tables`, but has rows in `app`")


def trigger(name: str, table: str, body: str) -> str:
    return (f"CREATE FUNCTION {name}() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN {body}; RETURN NULL; END'; "
            f"CREATE TRIGGER {name} AFTER UPDATE ON {table} FOR EACH ROW EXECUTE FUNCTION {name}()")


class LaterReleases(SmallShardLab):
    def release(self, command: str, *databases: str, **changes: object) -> str:
        """Returns the status's warning about the rules."""
        self.ask(hold="a migration", **changes)
        self.await_idle(0, 0)
        for database in databases or ("shard_0", "shard_1", "app"):
            self.first.sql(command, database=database, user="app")
        self.ask(hold="", migration_is_due=False)
        return self.warning()

    def warning(self) -> str:
        found = {one["reason"]: one["message"] for one in self.await_idle(0, 0).get("findings", ())}
        self.assertNotIn("ShardNotChecked", found)
        return str(found.get("ShardRuleBroken", ""))

    def test_each_broken_rule_is_reported_until_its_remedy(self) -> None:
        self.create_empty_shards(0, 0)
        self.assertEqual((self.warning(), self.request("check")["objections"][0][:26]), ("", "`sharding.tables` is empty"))
        self.ask(tables=tables(TABLES, "plans"), migration_is_due=True)
        self.assertEqual(self.warning(), "")
        self.assertEqual(self.release("""
            CREATE TABLE plans (id int PRIMARY KEY); CREATE TABLE products (id int PRIMARY KEY);
            CREATE TABLE customers (id serial PRIMARY KEY, products int, plan int REFERENCES plans);
            CREATE TABLE orders (id bigserial PRIMARY KEY, customer_id int NOT NULL, token uuid UNIQUE DEFAULT gen_random_uuid(),
                                 replaces bigint UNIQUE REFERENCES orders, code text, EXCLUDE (customer_id WITH =, code WITH =));
            """ + trigger("harmless", "customers", "PERFORM FROM plans WHERE id IS DISTINCT FROM NEW.products")), "")
        earlier_remedy = ""
        for command, words, remedy in (
                ("ALTER TABLE orders RENAME customer_id TO c", "orders has no column customer_id",
                 "ALTER TABLE orders RENAME c TO customer_id"),
                ("ALTER TABLE orders RENAME TO gone", "the table orders does not exist", "ALTER TABLE gone RENAME TO orders"),
                ("ALTER TABLE orders ADD product int REFERENCES products", "orders refers to public.products",
                 "ALTER TABLE orders DROP product"),
                ("ALTER TABLE orders ADD n serial UNIQUE", "orders.n would get the same values",
                 "ALTER TABLE orders ALTER n TYPE bigint; ALTER SEQUENCE orders_n_seq AS bigint"),
                ("CREATE UNIQUE INDEX one ON orders (lower(code)) INCLUDE (customer_id)", "one holds only within each shard",
                 "DROP INDEX one"),
                (trigger("reads", "orders", "PERFORM FROM products"), "reads public.products", "DROP FUNCTION reads CASCADE"),
                (trigger("writes", "orders", "DELETE FROM plans"), "plans, which is read-only", "DROP FUNCTION writes CASCADE"),
                (trigger("back", "plans", "DELETE FROM orders"), "uses the sharded table public.orders", "DROP FUNCTION back CASCADE")):
            self.assertRegex(self.release(f"{earlier_remedy}; {command}"), words + "(?!.* more$)")
            earlier_remedy = remedy
        self.assertEqual(self.release(earlier_remedy), "")

        self.assertIn("notes refers to the sharded table", self.release("CREATE TABLE notes (n bigint REFERENCES orders)", "app"))
        self.assertRegex(self.release("ALTER TABLE orders ADD UNIQUE (code)"), "^orders_code_key holds only .* lists 1 more$")
        found = self.request("check")
        self.assertEqual((len(found["objections"]), found["isSplit"]), (2, True))
        accepted = (contract.ShardedTable("customers", "id"), contract.ShardedTable("orders", "customer_id", ("orders_code_key",)))
        self.ask(tables=contract.Tables(accepted, ("plans",)))
        self.assertRegex(self.warning(), "^public.notes refers .* constraint$")
        self.assertEqual((self.release("DROP TABLE notes", "app"), self.request("check")["objections"]), ("", []))
        self.assertIn("nothing to split", self.request("split"))


# Patroni's list of members, and a member's list of statements.
MEMBER = """
import time
from scalableapp import contract, http_api
from scalableapp.guard import statements
members = [{"name": name, "role": "leader" if name == "pg" else "replica", "api_url": f"http://{name}:8008/patroni"}
           for name in ("pg", "pg-s1", "source")]
http_api.serve({"GET /cluster": lambda _: (200, {"members": members}),
                "POST /statements": lambda _: (200, contract.encode(statements.Recorder("none").seen()))})
time.sleep(600)"""
JOIN = "SELECT count(*) FROM orders JOIN products ON products.id = orders.id"


class Statements(SmallShardLab):
    def listed(self, *words: str) -> list[str]:
        found = self.request(*words)
        self.assertEqual(found["objections"], [])
        return list(found["statements"])

    def test_those_that_would_fail_stop_the_split_while_they_run(self) -> None:
        self.name_shards("CREATE TABLE plans (id int PRIMARY KEY)", "CREATE VIEW offers AS TABLE products")
        self.ask(tables=tables(TABLES, "plans"))
        self.await_idle(-1, -1)
        self.assertIn("PostgreSQL does not collect them", self.request("check")["unchecked"][0])
        for pod in self.clusters:
            pod.stop_postgres()
            pod.start_postgres(*SERVER, "shared_preload_libraries=pg_stat_statements")
            pod.start(self.python, "-I", "-c", MEMBER)
        eventually("the members answer", lambda: get("pg", "/cluster") and get("pg-s1", "/cluster"))
        self.clusters[1].sql("CREATE TABLE orders (id int)", "CREATE TABLE products (id int)",
                             "SELECT id FROM orders UNION SELECT id FROM products", user="app")
        self.first.sql("SELECT FROM orders, plans, customers", "INSERT INTO customers VALUES (nextval('customers_id_seq'))",
                       "WITH products AS (SELECT 1) SELECT FROM orders, products", "UPDATE products SET id = 2 FROM plans",
                       JOIN, JOIN, "SELECT FROM orders, offers", "UPDATE plans SET id = 1 FROM orders",
                       "INSERT INTO customers (orders) VALUES (1)",
                       "DO $$BEGIN PERFORM FROM orders, products WHERE token = 'private'; END$$", user="app")
        found = self.request("split")
        self.assertEqual((found["objections"], found["isSplit"], self.request("check")["isSplit"]), ([], False, False))
        for text, words in zip(found["statements"], (
                r"\(2 calls\): it uses the sharded orders with public.products", r"^DO .* token = '\.\.\.'",
                "^INSERT .* leaves the key customers.id to its sequence", "offers .* with public.products", "^SELECT id FROM orders UNION",
                "^UPDATE plans .* read-only in the shards", "--forget-statements"), strict=True):
            self.assertRegex(text, words)
        self.assertRegex(found["unchecked"][0], "sent to source, because it did not list them")

        self.assertEqual(self.listed("check", "forget"), [])
        self.first.sql(JOIN, user="app")
        self.assertEqual([text.partition(":")[0] for text in self.listed("split")[:-1]], [JOIN + " (1 call)"])
        self.first.evaluate("from scalableapp.guard import member\nguard = member.Guard(values[0])\n"
                            "guard.recorder.follow('first')\nguard.recorder.follow('second')", self.first.folder)
        self.assertEqual([text[:14] for text in self.listed("check")[:-1]], ["SELECT id FROM"])  # the other member knows of no release
        self.assertEqual((self.listed("check", "forget"), self.listed("split"), self.request("check")["isSplit"]), ([], [], True))


if __name__ == "__main__":
    unittest.main()
