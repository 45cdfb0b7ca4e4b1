"""The tables of `copiedTables` follow `app` in every shard. SEEDS, such as 7 or 2-11, chooses the histories of the class Histories."""
import contextlib
import os
import random
import subprocess
import sys
import threading
import time
import unittest
from collections.abc import Iterator

from lab import Pod, eventually, sh
from scalableapp import contract
from shard_lab import SERVER, TABLES, SmallShardLab, tables

SHARED = ("plans", "users", "notices", "prices")
SCHEMA = (
    "CREATE EXTENSION citext",
    "CREATE TABLE plans (code citext PRIMARY KEY, price numeric(8, 2), limits json, changes int NOT NULL DEFAULT 0, "
    "doubled numeric GENERATED ALWAYS AS (price * 2) STORED)",
    "CREATE FUNCTION count_change() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN NEW.changes = OLD.changes + 1; RETURN NEW; END$$",
    "CREATE TRIGGER counted BEFORE UPDATE ON plans FOR EACH ROW EXECUTE FUNCTION count_change()",
    'CREATE TABLE users (id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, email text NOT NULL, plan citext REFERENCES plans, '
    '"100% ""odd""" text[], picture bytea)', "CREATE UNIQUE INDEX ON users (lower(email))",
    "CREATE TABLE notices (body text)",
    "CREATE TABLE prices (day date, is_net bool, amount float8, PRIMARY KEY (day, is_net)) PARTITION BY RANGE (day)",
    "CREATE TABLE prices_early PARTITION OF prices FOR VALUES FROM (MINVALUE) TO ('2030-01-01')",
    "ALTER TABLE orders ADD seller bigint REFERENCES users, ADD watcher bigint REFERENCES users ON DELETE SET NULL, "
    "ADD author bigint REFERENCES users ON DELETE CASCADE",
    "INSERT INTO plans VALUES ('free', 0, 'null'), ('team', 10, NULL)",
    "INSERT INTO users (email, plan) SELECT n || '@example.com', 'free' FROM generate_series(1, 20) n")


class SharedLab(SmallShardLab):
    """shard_0 begins on the second cluster, and shard_1 on the first."""

    def begin(self, *more: str) -> None:
        self.shared, self.places = list(SHARED), [1, 0]
        self.of_stand_in["warnSeconds"] = 2
        self.name_shards(*SCHEMA, *more)
        self.ask(tables=tables(TABLES, *self.shared))
        self.await_idle(-1, -1)
        self.split(*self.places)

    def databases(self) -> list[tuple[Pod, str]]:
        """In the order in which they are migrated."""
        return [*((self.clusters[place], f"shard_{number}") for number, place in enumerate(self.places)), (self.first, "app")]

    def contents(self) -> list[str]:
        queries = [f"SELECT '{table}', count(*), md5(string_agg(t::text, '' ORDER BY t::text)) FROM {table} t" for table in self.shared]
        return [pod.sql(*queries, database=name) for pod, name in self.databases()]

    def await_equal(self) -> None:
        """Waits for less than the time between two periodic comparisons."""
        try:
            eventually("every shard has the rows of app", lambda: len(set(self.contents())) == 1, 45)
        except AssertionError as error:
            raise AssertionError(f"{error}: {self.contents()} {self.tag()}") from None

    def await_answer(self, database: str, query: str, expected: str) -> None:
        eventually(f"{query} gives {expected}", lambda: self.through_pooler(database, query) == expected, 45)

    def await_warning(self, reason: str, words: str) -> dict[str, int]:
        return self.await_tag(f"{reason}: {words}", lambda tag: any(
            one["reason"] == reason and words in one["message"] for one in tag.get("findings", ())), 45)

    def await_calm(self) -> None:
        self.await_equal()
        self.await_tag("there is no lag and no warning", lambda tag: tag.get("sharedLagSeconds") == 0 and not any(
            one["reason"].startswith("Copied") for one in tag.get("findings", ())), 45)

    def share(self, *names: str) -> None:
        self.shared = list(names)
        self.ask(tables=tables(TABLES, *names))

    @contextlib.contextmanager
    def migration(self, *commands: str) -> Iterator[None]:
        """The block runs when the shards are migrated and `app` is not."""
        self.ask(hold="a migration")
        self.await_idle(*self.places)
        time.sleep(1)  # a Job takes longer to start
        for pod, name in self.databases()[:-1]:
            pod.sql(*commands, database=name, user="app")
        yield
        self.first.sql(*commands, user="app")
        self.ask(hold="")

    @contextlib.contextmanager
    def crashed(self, pod: Pod) -> Iterator[None]:
        sh("pg_ctl", "stop", "-m", "immediate", "-D", pod.data, **pod.options())
        pod.server.wait()
        yield
        pod.start_postgres(*SERVER)

    @contextlib.contextmanager
    def lost_writes(self, pod: Pod) -> Iterator[None]:
        """The server returns to the moment before the block, as after a restore or an asynchronous failover."""
        with self.crashed(pod):
            sh("cp", "-a", pod.data, pod.data + ".earlier")
        yield
        with self.crashed(pod):
            sh("rm", "-r", pod.data)
            sh("mv", pod.data + ".earlier", pod.data)


class Changes(SharedLab):
    def test_copies_are_read_only_and_keep_their_references(self) -> None:
        self.begin()
        for statement in ("UPDATE plans SET price = 1 WHERE false", "DELETE FROM users", "TRUNCATE notices",
                          "INSERT INTO prices_early VALUES ('2020-01-01', true, 1)"):
            self.assertRegex(self.through_pooler("shard_0", statement), "is a copy of the table in the database app: .* DATABASE_URL")
        self.must("app", "UPDATE plans SET price = 12 WHERE code = 'team'", "INSERT INTO users (email) VALUES ('new@example.com')")
        self.await_equal()
        self.must("shard_0", "INSERT INTO orders (customer_id, token, seller, watcher, author) VALUES "
                             "(2, 'sold', 21, NULL, NULL), (2, 'watched', NULL, 2, NULL), (2, 'written', NULL, NULL, 3)")
        self.must("app", "DELETE FROM users WHERE id IN (2, 3, 21)", "INSERT INTO users (email) VALUES ('NEW@example.com'), ('next')")
        self.await_warning("CopiedRowKept", "shard_0 keeps rows of users that `app` no longer has, because rows of orders refer")
        self.await_answer("shard_0", "SELECT string_agg(id::text, ' ' ORDER BY id) FROM users WHERE id NOT BETWEEN 4 AND 20", "1 21 23")
        self.assertEqual(self.must("shard_0", "SELECT token, watcher FROM orders ORDER BY 1"), "sold|\nwatched|")
        self.must("shard_0", "DELETE FROM orders")
        self.await_calm()

        self.clusters[1].sql("INSERT INTO products VALUES (7)", database="shard_0")
        self.share(*SHARED, "products")
        self.await_warning("CopiedTableDiffers", "products has other rows in shard_0 than in `app`")
        self.must("app", "INSERT INTO products VALUES (2)")
        self.await_answer("shard_1", "SELECT sum(id) FROM products", "3")
        self.assertEqual(self.must("shard_0", "TABLE products"), "7")
        self.assertIn("orders is not replicated", self.request("overwrite", "orders"))
        self.assertEqual(self.request("overwrite", "products"), {"table": "products", "shards": 2})
        self.await_calm()

        self.share()
        eventually("the slot, the publication and the triggers are gone", lambda: not self.first.sql(
            "SELECT slot_name FROM pg_replication_slots UNION SELECT pubname FROM pg_publication UNION "
            "SELECT evtname FROM pg_event_trigger") and not self.clusters[1].sql(
            "SELECT tgname FROM pg_trigger WHERE tgname IN ('scalableapp_shared', 'scalableapp_inserted')", database="shard_0"))


class Cascades(SharedLab):
    def tokens(self) -> str:
        return self.must("shard_0", "SELECT string_agg(concat(token, watcher), ' ' ORDER BY token) FROM orders")

    def test_a_row_that_is_kept_keeps_all_rows_that_refer_to_it(self) -> None:
        self.begin("ALTER TABLE customers ADD owner bigint REFERENCES users ON DELETE CASCADE")
        self.await_calm()
        self.must("shard_0", "UPDATE customers SET owner = 5 WHERE id = 2",
                  "INSERT INTO orders (customer_id, token, seller, watcher, author) VALUES (2, 'sold', 3, NULL, NULL), "
                  "(2, 'watched', NULL, 3, NULL), (2, 'written', NULL, NULL, 3), (2, 'other', NULL, NULL, 4)")
        self.must("app", "DELETE FROM users WHERE id IN (3, 4, 5)")
        self.await_warning("CopiedRowKept", "shard_0 keeps rows of users")
        self.assertEqual(self.tokens(), "sold watched3 written")
        self.must("shard_0", "DELETE FROM orders WHERE token = 'sold'")
        self.await_answer("shard_0", "SELECT string_agg(concat(token, watcher), ' ') FROM orders", "watched")
        self.must("shard_0", "DELETE FROM orders")
        self.await_calm()

    def test_a_migration_that_refills_a_table_deletes_no_row_of_a_shard(self) -> None:
        self.begin("INSERT INTO products VALUES (2)")
        self.share(*SHARED, "products")
        self.await_calm()
        self.must("shard_0", "INSERT INTO orders (customer_id, token, author) VALUES (2, 'ordered', NULL), (2, 'written', 3)")
        steps = ("DELETE FROM products", "INSERT INTO products VALUES (1), (3)",
                 "ALTER TABLE orders ADD product int DEFAULT 1 REFERENCES products ON DELETE CASCADE")
        self.ask(hold="a migration")
        self.await_idle(*self.places)
        time.sleep(1)
        for pod, name in self.databases():
            for step in steps:
                pod.sql(step, database=name, user="app")
                time.sleep(2 if name == "app" else 0)
        self.assertEqual(self.tokens(), "ordered written")
        self.must("app", "DELETE FROM users WHERE id = 3")
        self.ask(hold="")
        self.await_calm()
        self.assertEqual(self.tokens(), "ordered")


class Faults(SharedLab):
    def test_a_commit_that_no_standby_has_is_neither_acknowledged_nor_replicated(self) -> None:
        self.begin()
        self.await_calm()
        self.first.sql("ALTER SYSTEM SET synchronous_standby_names = '*'", "SELECT pg_reload_conf()")
        time.sleep(1)
        client = self.first.start("psql", "-h", self.first.folder, "-U", "app", "-qc", "UPDATE plans SET price = 99")
        with self.assertRaises(subprocess.TimeoutExpired):
            client.wait(4)
        self.assertEqual(self.must("shard_0", "SELECT max(price) FROM plans"), "10.00")
        self.await_warning("CopiedTablesBehind", "wait for a standby")
        self.first.sql("ALTER SYSTEM RESET synchronous_standby_names", "SELECT pg_reload_conf()")
        self.assertEqual(client.wait(), 0)
        self.await_calm()
        sh("pg_ctl", "stop", "-t", "10", "-D", self.first.data, **self.first.options())  # a shutdown waits for the slot's client

    def test_a_move_does_not_stand_in_for_the_synchronous_standby(self) -> None:
        self.begin()
        with self.slow_copy(1, 1):
            self.first.sql("ALTER SYSTEM SET synchronous_standby_names = '*'", "SELECT pg_reload_conf()")
            self.await_problem("cluster 0 has no synchronous standby")
            eventually("the subscriber has left", lambda: not self.first.sql(
                "SELECT slot_name FROM pg_replication_slots WHERE active AND NOT temporary"))
            client = self.first.start("psql", "-h", self.first.folder, "-U", "app", "-d", "shard_1", "-qc",
                                      "INSERT INTO orders (customer_id, token) VALUES (1, 'waited')")
            with self.assertRaises(subprocess.TimeoutExpired):
                client.wait(4)
            self.first.sql("ALTER SYSTEM RESET synchronous_standby_names", "SELECT pg_reload_conf()")
            self.assertEqual(client.wait(), 0)
        self.await_idle(1, 1)
        self.assertEqual(self.must("shard_1", "SELECT token FROM orders"), "waited")

    def test_a_cluster_that_is_down_keeps_no_wal_and_delays_no_other(self) -> None:
        self.begin()
        self.must("shard_0", "INSERT INTO orders (customer_id, token, author) VALUES (2, 'written', 3)")
        with self.crashed(self.clusters[1]):
            self.must("app", "INSERT INTO users (email) SELECT n FROM generate_series(1, 12000) n", "DELETE FROM users WHERE id = 3")
            written = self.first.sql("SELECT pg_current_wal_flush_lsn()")
            self.await_answer("shard_1", "SELECT count(*) FROM users", "12019")
            eventually("the slot has passed the changes", lambda: self.first.sql(
                f"SELECT confirmed_flush_lsn >= '{written}' FROM pg_replication_slots") == "t", 20)
            self.await_warning("CopiedTablesBehind", "cannot connect to pg-s1")
            self.await_tag("the lag is reported", lambda tag: tag["sharedLagSeconds"] >= 5)
        self.await_calm()
        self.assertEqual(self.must("shard_0", "TABLE orders"), "")

    def test_a_row_that_app_has_lost_deletes_nothing_and_keeps_its_id(self) -> None:
        self.begin()
        with self.lost_writes(self.first):
            self.first.sql("INSERT INTO users (email) SELECT n FROM generate_series(1, 100) n", user="app")
            self.await_equal()
            self.clusters[1].sql("INSERT INTO orders (customer_id, token, author) VALUES (2, 'written', (SELECT max(id) FROM users))",
                                 database="shard_0")
        self.await_warning("CopiedRowKept", "shard_0 keeps rows of users")
        self.assertEqual(self.clusters[1].sql("SELECT count(*) FROM users", "SELECT count(*) FROM orders", database="shard_0"), "21\n1")
        referred = int(self.clusters[1].sql("SELECT author FROM orders", database="shard_0"))
        eventually("the sequence is past that row", lambda: int(self.first.sql("SELECT last_value FROM users_id_seq")) > referred, 20)

    def test_a_migration_creates_fills_and_changes_tables(self) -> None:
        self.begin()
        self.must("app", "INSERT INTO users (email) VALUES ('before')")
        self.await_calm()
        self.share(*SHARED, "regions")
        with self.migration("CREATE TABLE regions (id uuid PRIMARY KEY DEFAULT gen_random_uuid(), name text UNIQUE)",
                            "INSERT INTO regions (name) VALUES ('north')", "INSERT INTO users (email) VALUES ('system')",
                            "ALTER TABLE plans ADD seats int NOT NULL DEFAULT 1", "ALTER TABLE plans ALTER seats DROP DEFAULT"):
            self.must("app", "INSERT INTO plans VALUES ('late', 5)", "UPDATE users SET email = 'during' WHERE id = 1")
            self.await_answer("shard_0", "SELECT email FROM users WHERE id IN (1, 22) ORDER BY id", "during\nsystem")
            self.await_warning("CopiedTablesBehind", 'null value in column "seats"')
        self.await_calm()

    def test_a_sign_up_takes_the_id_of_a_row_that_a_migration_has_inserted(self) -> None:
        self.begin()
        self.must("shard_0", "INSERT INTO orders (customer_id, token) VALUES (2, 'old')")
        self.await_calm()
        with self.migration("INSERT INTO users (email, plan) VALUES ('system', 'free'), ('robot', 'free')",
                            "UPDATE orders SET author = (SELECT id FROM users WHERE email = 'system'), "
                            "watcher = (SELECT id FROM users WHERE email = 'robot')"):
            self.must("app", "INSERT INTO users (email, plan) VALUES ('stranger', 'free')")
            self.await_warning("CopiedTablesBehind", "some rows wait for the end of the migration")
            self.assertEqual(self.must("shard_0", "SELECT email FROM users WHERE id = 21"), "system")
            self.start_mover()
        self.await_warning("CopiedRowReplaced", "users the IDs that a migration used in shard_0 (ID 21, 22):")
        self.places = [0, 0]
        self.reshard(*self.places)
        self.start_mover()
        self.must("app", "DELETE FROM users WHERE email = 'stranger'")
        self.await_warning("CopiedRowKept", "shard_0 keeps rows of users")
        self.await_warning("CopiedRowReplaced", "shard_0 (ID 21, 22):")
        self.assertEqual(self.must("shard_0", "UPDATE orders SET author = 22, watcher = 23 RETURNING token"), "old")
        self.await_warning("CopiedRowReplaced", "shard_0 (ID 22):")
        self.request("overwrite", "users")
        self.await_calm()
        self.assertEqual(self.must("shard_0", "SELECT email FROM orders JOIN users u ON u.id = author"), "system")

        with self.migration("WITH made AS (INSERT INTO users (email) SELECT token FROM orders RETURNING id) "
                            "UPDATE orders SET seller = (TABLE made)"):
            pass
        self.await_warning("CopiedRowKept", "shard_0 keeps rows of users")
        self.must("app", "INSERT INTO users (email) VALUES ('later')")
        self.await_warning("CopiedRowReplaced", "shard_0 (ID 24):")

    def test_the_harmless_rows_of_a_migration_cause_no_warning(self) -> None:
        def notes() -> str:
            return self.clusters[1].sql("SELECT count(*) FROM scalableapp.scalableapp_inserted", database="shard_0")

        self.begin("ALTER TABLE users ADD joined timestamptz DEFAULT now(), ADD salt text",
                   "CREATE TABLE levels (id serial PRIMARY KEY, rank int, made timestamptz DEFAULT now())")
        self.share(*SHARED, "levels")
        self.must("shard_0", "INSERT INTO orders (customer_id, token) VALUES (2, 'old')")
        self.await_calm()
        eventually("the new copy is protected", lambda: "is a copy" in self.through_pooler("shard_0", "DELETE FROM levels"))
        with self.migration("INSERT INTO users (email, salt) VALUES ('draft', random())", "INSERT INTO levels (rank) VALUES (1)",
                            "UPDATE users SET email = 'system' WHERE email = 'draft'",
                            "INSERT INTO users (id, email) OVERRIDING SYSTEM VALUE VALUES (1000, random())",
                            "ALTER TABLE orders ADD level int REFERENCES levels",
                            "UPDATE orders SET seller = 21, watcher = 1000, level = 1"):
            self.assertEqual(notes(), "2")
        self.await_calm()
        with self.migration("INSERT INTO users (email) VALUES ('unused')"):
            self.must("app", "INSERT INTO users (email) VALUES ('stranger')")
        eventually("every note is deleted", lambda: notes() == "0")
        self.await_calm()

    def test_a_migration_drops_a_primary_key_and_updates_the_table(self) -> None:
        self.begin()
        self.await_calm()
        with self.migration("BEGIN; ALTER TABLE prices DROP CONSTRAINT prices_pkey; UPDATE prices SET amount = 1; "
                            "ALTER TABLE prices ADD PRIMARY KEY (day, is_net); COMMIT"):
            pass
        self.must("app", "INSERT INTO prices VALUES ('2020-01-01', true, 2)")
        self.await_calm()
        with self.migration("ALTER TABLE plans DROP CONSTRAINT plans_pkey CASCADE", "UPDATE plans SET price = 3", "SELECT pg_sleep(2)",
                            "DELETE FROM plans WHERE code = 'team'", "ALTER TABLE plans ADD PRIMARY KEY (code)",
                            "ALTER TABLE prices DROP CONSTRAINT prices_pkey; UPDATE prices SET amount = 4"):
            pass
        self.await_calm()
        self.must("app", "UPDATE plans SET price = 5", "UPDATE prices SET amount = 6")
        self.await_calm()
        self.assertEqual(self.first.sql("SELECT relreplident FROM pg_class WHERE relname = 'plans'"), "d")

    def test_a_table_that_a_failed_migration_has_left_without_a_key_is_behind(self) -> None:
        self.begin()
        self.await_calm()
        self.ask(hold=contract.FAILED_MIGRATION)
        self.await_idle(*self.places)
        time.sleep(1)
        self.first.sql("ALTER TABLE plans DROP CONSTRAINT plans_pkey CASCADE", user="app")
        self.await_warning("CopiedTablesBehind", "plans has no primary key in `app`")
        self.must("app", "UPDATE plans SET price = 77", "ALTER TABLE plans ADD PRIMARY KEY (code)")
        self.await_calm()

    def test_rows_far_apart_trade_unique_values_while_the_mover_is_down(self) -> None:
        self.begin("INSERT INTO users (email) SELECT n FROM generate_series(1, 12000) n")
        self.await_calm()
        assert self.mover
        self.end(self.mover)
        self.must("app", "UPDATE users SET email = 'spare' WHERE id = 1", "UPDATE users SET email = '1@example.com' WHERE email = '12000'",
                  "UPDATE users SET email = '12000' WHERE id = 1")
        self.start_mover()
        self.await_calm()


class Histories(SharedLab):
    def change(self, draw: random.Random) -> str:
        one, other, day = draw.randint(1, 40), draw.randint(1, 40), f"date '2029-12-20' + {draw.randint(0, 20)}"
        return draw.choice((
            f"INSERT INTO plans VALUES ('Plan {one}', {other}); INSERT INTO users (email, plan) VALUES ('{one}', 'plan {one}')",
            f"UPDATE plans SET price = {one}.5, limits = '{{\"b\": {one},  \"a\": null}}' WHERE code IN ('team', 'plan {other}')",
            f"UPDATE plans SET code = upper(code) WHERE code = 'plan {one}'",
            f"INSERT INTO users (email, picture) VALUES (E'Zoë''s \\\\ {draw.random()}', sha512('{one}'))",
            f"UPDATE users SET \"100% \"\"odd\"\"\" = '[0:1]={{{one},NULL}}' WHERE id % 40 = {other}",
            f"UPDATE users SET id = DEFAULT WHERE id = {one}",
            f"DELETE FROM users WHERE id IN (SELECT id FROM users ORDER BY id OFFSET {one + 5} LIMIT 2)",
            "DO $$DECLARE a users; b users; BEGIN SELECT * INTO a FROM users ORDER BY id; SELECT * INTO b FROM users ORDER BY id DESC; "
            "UPDATE users SET email = '' WHERE id = a.id; UPDATE users SET email = a.email WHERE id = b.id; "
            "UPDATE users SET email = b.email WHERE id = a.id; END$$",
            f"INSERT INTO notices VALUES ('{one % 3}'), (NULL)", f"DELETE FROM notices WHERE body = '{one % 3}'", "TRUNCATE notices",
            f"INSERT INTO prices VALUES ({day}, {one % 2 == 0}, 1.0 / {other})", f"UPDATE prices SET day = day + 7 WHERE day = {day}",
            "BEGIN; UPDATE plans SET price = -1; ROLLBACK"))

    @contextlib.contextmanager
    def changing(self, draw: random.Random) -> Iterator[None]:
        """Statements may fail, as in a crash. `app` is the judge of which did."""
        done, results = threading.Event(), []

        def work() -> None:
            while not done.wait(0.1):
                results.append(self.first.run("psql", "-h", self.first.folder, "-U", "app", "-q",
                                              *("-c" + self.change(draw) for _ in range(5))).returncode)

        thread = threading.Thread(target=work)
        thread.start()
        try:
            yield
            eventually("a change has succeeded", lambda: 0 in results, 30)
        finally:
            done.set()
            thread.join()

    def crash(self, draw: random.Random) -> None:
        with self.crashed(draw.choice(self.clusters)):
            time.sleep(draw.random())

    def restore(self, draw: random.Random) -> None:
        with self.lost_writes(draw.choice(self.clusters)):
            time.sleep(1 + 2 * draw.random())

    def restart_mover(self, _: random.Random) -> None:
        self.start_mover()

    def lose_slot(self, _: random.Random) -> None:
        self.first.sql("SELECT pg_terminate_backend(active_pid) FROM pg_replication_slots")

    def move(self, draw: random.Random) -> None:
        self.places[draw.randrange(2)] ^= 1
        self.reshard(*self.places)

    def migrate(self, draw: random.Random) -> None:
        name = f"added_{draw.getrandbits(32)}"
        with self.migration(f"ALTER TABLE users ADD {name} float8 DEFAULT random()", "UPDATE plans SET price = price + 1",
                            "CREATE TABLE IF NOT EXISTS prices_late PARTITION OF prices DEFAULT",
                            draw.choice(("ALTER TABLE prices ALTER amount TYPE numeric USING amount * 2",
                                         f"ALTER TABLE users RENAME {name} TO re{name}", f"ALTER TABLE users DROP {name}"))):
            time.sleep(draw.random())

    def rest(self, _: random.Random) -> None:
        time.sleep(1)

    def test_every_shard_ends_with_the_rows_of_app(self) -> None:
        with self.changing(random.Random(0)):
            self.begin()
        self.await_calm()
        first, _, last = os.environ.get("SEEDS", "1").partition("-")
        for seed in range(int(first), int(last or first) + 1):
            draw = random.Random(seed)
            events = [self.crash, self.restore, self.restart_mover, self.lose_slot, self.move, self.migrate, self.rest]
            for event in draw.sample(events, len(events)):
                print(f"SEED {seed}: {event.__name__}", file=sys.stderr)
                with self.changing(random.Random(draw.random())):
                    event(draw)
                self.await_equal()
                self.await_idle(*self.places)
        self.await_calm()


if __name__ == "__main__":
    unittest.main()
