"""Shards that are split and moved between real servers, behind real poolers, while a ledger writes."""
import hashlib
import os
import signal
import unittest
from dataclasses import replace

from lab import eventually, sh
from scalableapp import contract
from shard_lab import SERVER, TABLES, ShardLab, tables

UUID = "123e4567-e89b-12d3-a456-426614174000"
BEFORE_COMMIT = ["shards.copies.create", "mover.schema.copy", "mover.source.create_slot", "shards.transfer.Transfer._subscribe",
                 "shards.transfer.Transfer._await_copy", "shards.copies.close", "shards.transfer.Transfer._fence",
                 "shards.transfer.Transfer._finish_copy"]
BEFORE_COMPARISON = ["shards.copies.activate", "mover.contents.checksum"]
AFTER_COMPARISON = ["shards.copies.retire"]


def shard_of(text: str, count: int) -> int:
    return int(hashlib.md5(text.encode()).hexdigest()[:8], 16) % count


class Moves(ShardLab):
    def test_a_split_and_two_reshardings_cost_no_write_and_no_error(self) -> None:
        self.name_shards('CREATE TABLE "Vi sits" (who uuid NOT NULL, day int) PARTITION BY RANGE (day)',
                         'CREATE TABLE visits_rest PARTITION OF "Vi sits" DEFAULT', f"""INSERT INTO "Vi sits" VALUES ('{UUID}', 1)""",
                         "CREATE TABLE notes (name varchar(9) PRIMARY KEY)", "INSERT INTO notes VALUES ('Zoë')",
                         "INSERT INTO customers VALUES (-7, 0)", "ALTER ROLE app SET work_mem = '7MB'")
        self.ask(tables=tables({**TABLES, "Vi sits": "who", "public.notes": "name"}))
        self.await_idle(*[-1] * 6)
        for scene, change in (("split", lambda: self.split(0, 0, 0, 1, 1, 1)), ("2 to 3 clusters", lambda: self.reshard(0, 0, 2, 1, 1, 2)),
                              ("3 to 2 clusters", lambda: self.reshard(0, 0, 0, 1, 1, 1))):
            with self.ledger(scene) as found:
                change()
            self.assert_nothing_lost(found)
            self.assertEqual(found["errors"], {})
        self.assertEqual((self.leftovers(), self.tag()["kept"], self.tag()["empty"]), ([], [], [2]))

        self.assertEqual(self.through_pooler(f"shard_{shard_of(UUID, 6)}_ro", 'SELECT day FROM "Vi sits"'), "1")
        self.assertEqual(self.through_pooler(f"shard_{shard_of('Zoë', 6)}", "TABLE notes"), "Zoë")
        self.assertEqual(self.through_pooler("shard_5", "SELECT id FROM customers WHERE id < 0", "TABLE schema_migrations",
                                             "SHOW work_mem"), "-7\n1\n7MB")
        self.assertEqual(self.first.sql("SELECT count(*) FROM customers", "TABLE products"), "0\n1")
        self.assertIn("DATABASE_SHARD_URL", self.through_pooler("app", "INSERT INTO customers VALUES (100000)"))
        self.assertIn("DATABASE_URL", self.through_pooler("shard_5", "TABLE products"))
        self.assertIn("scalableapp_shard", self.through_pooler("shard_1", "INSERT INTO customers VALUES (600000)"))
        self.assertIn("reached maximum value", self.through_pooler("shard_1", "INSERT INTO customers DEFAULT VALUES"))

        results = self.request("sql", "SELECT count(*) > 0 AS some, '100%' FROM customers;")["results"]
        self.assertEqual([(one["database"], one["rows"]) for one in results], [(f"shard_{n}", [["t", "100%"]]) for n in range(6)])
        for query in ("DELETE FROM orders RETURNING id", "SELECT 1; COMMIT; DELETE FROM orders", "TABLE pg_authid"):
            self.assertTrue(all("error" in one for one in self.request("sql", query)["results"]), query)


class Refusals(ShardLab):
    shards = 2

    def test_a_split_that_the_check_objects_to_moves_nothing(self) -> None:
        self.name_shards("CREATE TABLE lines (order_id bigint REFERENCES orders)", "ALTER TABLE orders ADD product int REFERENCES products",
                         "CREATE TABLE notes (customer int, code text UNIQUE)", "CREATE UNLOGGED TABLE prices (key numeric NOT NULL)",
                         "CREATE TABLE gifts (giver int NOT NULL, taker bigint REFERENCES customers)", "INSERT INTO gifts VALUES (1, 2)")
        more = {"absent": "id", "notes": "customer", "prices": "key", "schema_migrations": "nothing"}
        self.place(0, 1, tables=tables({**TABLES, **more}))
        self.await_idle(-1, -1)
        found = self.request("split")
        for words in ("absent does not exist", "lines refers to the sharded table orders", "orders refers to public.products, which stays",
                      "notes.customer may be null", "prices.key has the type numeric", "SET LOGGED for public.prices",
                      "schema_migrations has no column nothing", "schema_migrations is named twice",
                      "notes_code_key holds only within each shard"):
            self.assertIn(words, "\n".join(found["objections"]))
        self.assertEqual([text.split()[0] for text in found["warnings"]], ["customers.id"])
        self.ask(tables=tables({**TABLES, "gifts": "giver"}, "products"))
        self.assertFalse(self.await_idle(-1, -1)["split"])
        self.assertIn("rows of gifts refer to rows of customers in other shards", self.request("check")["objections"][0])

    def test_what_cannot_move_is_named_and_stays(self) -> None:
        self.name_shards()
        self.split(0, 1)
        self.clusters[2].write("scalableapp-free-bytes", "1000")
        self.place(2, 1)
        self.await_problem("do not fit on cluster 2 with 0 MiB free: raise `database.storage.sizeGiB`")
        self.through_pooler("shard_0", "CREATE UNLOGGED TABLE scratch AS SELECT 1 AS n")
        self.place(1, 1)
        self.await_problem("SET LOGGED for public.scratch")
        self.place(1, 0, hold="a migration")
        self.assertEqual(self.await_idle(0, 1)["held"], "a migration")
        self.ask(hold="", paused=True)
        self.assertNotIn("held", self.await_idle(0, 1))
        self.ask(logical_shards=3)
        self.await_problem("set `sharding.logicalShards` to 2")
        self.assertEqual(self.leftovers(), [])

    def test_empty_shards_and_a_database_on_another_cluster(self) -> None:
        for pod in self.clusters:
            pod.sql("CREATE ROLE billing LOGIN PASSWORD 'of-billing'")
        self.first.sql("CREATE DATABASE billing OWNER billing")
        self.first.sql("CREATE TABLE invoices AS SELECT 7 AS n", database="billing", user="billing")
        self.start_mover(tables=tables({}), extensions=["citext"], target={"shard_0": 0, "shard_1": 1, "billing": 2})
        self.await_tag("billing has moved", lambda tag: tag.get("databases") == {"billing": 2})
        self.await_idle(0, 1)
        self.assertEqual(self.through_pooler("billing", "UPDATE invoices SET n = n + 1 RETURNING n", login="billing:of-billing"), "8")
        self.assertIn("login rejected", self.through_pooler("shard_1", "SELECT", login="billing:of-billing"))
        self.assertIn("login rejected", self.through_pooler("billing", "SELECT"))
        self.first.evaluate("from scalableapp import declared_objects\ndeclared_objects.ensure(values[0])", contract.Objects(
            id="1", owner="", extensions=(), preloaded=(), roles=(), databases=(contract.DeclaredDatabase("billing", ()),)))
        self.assertEqual(self.first.sql("SELECT count(*) FROM pg_database WHERE datname ~ 'billing'"), "0")

        # The database leaves the spec, and returns.
        billing = contract.Objects(id="1", owner="ScalableApp shop uid", extensions=(), preloaded=(), roles=(),
                                   databases=(contract.DeclaredDatabase("billing", ()),))
        declare = "declared_objects.set_password(values[0], 'billing', 'of-billing')\n"
        client = self.first.session("postgresql://billing:of-billing@pooler/billing", "SELECT 1;")
        for pod in self.clusters:
            pod.evaluate(f"from scalableapp import declared_objects\n{declare}declared_objects.shut_out_removed(None, True)", billing)
        self.assertEqual(client.communicate(b"SELECT n FROM invoices;", 200)[0], b"")
        eventually("the poolers refuse its password",
                   lambda: "authentication failed" in self.through_pooler("billing", "SELECT", login="billing:of-billing"))
        for pod in self.clusters:
            pod.evaluate(f"from scalableapp import declared_objects\n{declare}declared_objects.shut_out_removed(*values, True)", billing)
        eventually("it works again", lambda: self.through_pooler("billing", "SELECT n FROM invoices", login="billing:of-billing") == "8")

        self.first.stop_postgres()
        self.restart_pooler("pooler")
        self.await_poolers()
        self.assertEqual(self.through_pooler("shard_1", "SELECT 'A'::citext = 'a'"), "t")


class Pools(ShardLab):
    shards, cluster_count, pooler_count = 2, 1, 1

    def await_app_pool(self, size: int) -> None:
        code = 'from scalableapp.pooler import pgbouncer\nresult = {one["name"]: one["pool_size"] for one in pgbouncer.show("DATABASES")}'
        eventually(f"the pool of app has {size} connections", lambda: self.poolers["pooler"].evaluate(code)["app"] == size, 40)

    def test_pool_size_applies_again_when_sharding_is_removed(self) -> None:
        self.start_mover(pools={"0": 2}, app_pool=3)
        self.await_app_pool(3)
        assert self.mover
        self.end(self.mover)
        self.first.evaluate("from scalableapp.shards import member\nmember.Member(values[0]).follow(False, True)", self.first.data)
        self.await_app_pool(5)


class FaultLab(ShardLab):
    shards = 2

    def die_after(self, step: str, *clusters: int) -> None:
        self.start_mover(dieAfter=step, target={f"shard_{shard}": cluster for shard, cluster in enumerate(clusters)})
        assert self.mover
        self.assertEqual(self.mover.wait(120), 9, step)

    def recover(self, *clusters: int) -> list[str]:
        """Returns the copies that were kept."""
        self.start_mover(paused=True)
        kept = [one["name"] for one in self.await_idle(*clusters)["kept"]]
        if kept:
            self.assertEqual(len(self.request("discard")["discarded"]), len(kept))
            self.await_tag("the old copy is dropped", lambda tag: not tag["kept"] and not tag["oldCopies"])
        self.assertEqual(self.leftovers(), [])
        self.settings = replace(self.settings, paused=False)
        return kept


class Crashes(FaultLab):
    def test_source_and_target_crash_and_a_pooler_restarts(self) -> None:
        self.name_shards()
        self.split(1, 0)
        with self.ledger("servers crash") as found:
            for step in ("shards.transfer.Transfer._await_copy", "shards.transfer.Transfer._finish_copy"):
                for pod in self.clusters[1:]:
                    self.die_after(step, 2, 0)
                    sh("pg_ctl", "stop", "-m", "immediate", "-D", pod.data, **pod.options())
                    self.restart_pooler("pooler-2")
                    self.start_mover(paused=True)
                    self.await_tag("the mover has looked", lambda tag: tag.get("id") == self.settings.id or "problem" in tag)
                    pod.start_postgres(*SERVER)
                    self.recover(1, 0)
            self.await_poolers()
            self.ask()
            self.await_idle(2, 0)
        self.assert_nothing_lost(found)


class Faults(FaultLab):
    def test_the_mover_dies_after_each_step_of_a_split(self) -> None:
        self.name_shards()
        self.request("split")
        with self.ledger("the mover dies in a split") as found:
            for step in BEFORE_COMMIT:
                self.die_after(step, 1, 0)
                self.assertEqual(self.recover(-1, -1), [])
            self.die_after("shards.copies.activate", 1, 0)
            self.assertEqual(self.recover(1, -1), ["shard_0"])
            self.die_after("shards.split.Split.finish", 1, 0)
            self.assertEqual(self.recover(1, 0), [])
        self.assert_nothing_lost(found)

    def test_the_mover_dies_after_each_step_of_a_move(self) -> None:
        self.name_shards()
        self.split(1, 0)
        place = 1
        with self.ledger("the mover dies in a move") as found:
            for step in (*BEFORE_COMMIT, *BEFORE_COMPARISON, *AFTER_COMPARISON):
                self.die_after(step, 3 - place, 0)
                place = place if step in BEFORE_COMMIT else 3 - place
                self.assertEqual(self.recover(place, 0), ["shard_0"] if step in BEFORE_COMPARISON else [], step)
        self.assert_nothing_lost(found)

    def test_a_long_transaction_or_a_silent_pooler_postpones_the_switch(self) -> None:
        self.name_shards()
        self.split(1, 0)
        with self.ledger("a long transaction") as found:
            long = self.first.start("psql", "postgresql://app:of-clients@pooler/shard_0", "-c", "SELECT pg_sleep(600)")
            eventually("it runs", lambda: self.clusters[1].sql("SELECT pid FROM pg_stat_activity WHERE wait_event = 'PgSleep'"))
            self.place(2, 0, poolers={**self.of_stand_in["poolers"], "source": True})
            self.await_problem("the pooler at source does not answer")
            self.ask(poolers={**self.of_stand_in["poolers"], "source": False})
            self.await_problem("a long transaction in shard_0 blocks the pause")
            self.through_pooler("shard_0", "CREATE TABLE later AS SELECT 7")
            self.assertIsNone(long.poll())
            self.clusters[1].sql("SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'PgSleep'")
            self.await_idle(2, 0)
        self.assert_nothing_lost(found)
        self.assertEqual((found["errors"], self.through_pooler("shard_0", "TABLE later")), ({}, "7"))

    def with_deaf_pooler(self, scene: str, *clusters: int, skip: list[str]) -> int:
        """Its PgBouncer goes on with the old routes. Returns the number of lost writes."""
        deaf = self.pooler_processes["pooler-2"].pid
        with self.ledger(scene) as found:
            os.kill(deaf, signal.SIGSTOP)
            self.start_mover(poolers={"pooler": True}, skip=skip, target={f"shard_{n}": cluster for n, cluster in enumerate(clusters)})
            self.await_tag("they have moved", lambda tag: tag.get("shards") == list(clusters) and "move" not in tag)
            for _ in range(10):
                self.await_orders()
            os.kill(deaf, signal.SIGCONT)
        return int(found["lost"])

    def test_the_fence_keeps_the_writes_of_a_pooler_that_is_cut_off(self) -> None:
        self.name_shards()
        self.request("split")
        self.assertEqual(self.with_deaf_pooler("a pooler is cut off in a split", 1, 0, skip=[]), 0)
        self.assertEqual(self.with_deaf_pooler("a pooler is cut off in a move", 2, 0, skip=[]), 0)

    def test_without_the_fence_the_ledger_fails(self) -> None:
        self.name_shards()
        self.request("split")
        self.assertGreater(self.with_deaf_pooler("no fence", 1, 0, skip=["shards.transfer.Transfer._fence", "shards.split.Split.fence",
                                                                         "shards.split.Split.finish"]), 0)

    def test_a_copy_that_differs_keeps_the_old_one(self) -> None:
        self.name_shards()
        self.request("split")
        with self.slow_copy(1, 0):
            self.clusters[1].sql("UPDATE customers SET orders = 99 WHERE id = 2", database="shard_0")
        tag = self.await_idle(1, 0)
        self.assertEqual([one["why"] for one in tag["kept"]], ["it differs from the new copy in public.customers"])
        self.assertEqual(self.first.sql("SELECT count(*) FROM customers"), "600")


if __name__ == "__main__":
    unittest.main()
