"""Three clusters of one server each, two poolers and the mover, with the shop's kind of schema in `app`."""
import contextlib
import json
import os
import shutil
import subprocess
import sys
import time
from collections.abc import Iterator
from dataclasses import replace
from typing import Any

from lab import HOSTS, Lab, Pod, eventually, get
from scalableapp import contract

NAMES = ["pg", "pg-s1", "pg-s2"]
POOLERS = ["pooler", "pooler-2"]
SERVER = ("wal_level=logical", "wal_retrieve_retry_interval=200ms", "wal_receiver_status_interval=1s", "wal_sender_timeout=5s",
          "shared_buffers=32MB")
SCHEMA = ("CREATE TABLE customers (id bigserial PRIMARY KEY, orders int NOT NULL DEFAULT 0)",
          "CREATE TABLE orders (id bigserial PRIMARY KEY, customer_id bigint NOT NULL REFERENCES customers, token text NOT NULL)",
          "CREATE TABLE products (id int PRIMARY KEY)", "CREATE TABLE schema_migrations (version text)",
          "INSERT INTO customers (orders) SELECT 0 FROM generate_series(1, 600)", "INSERT INTO products VALUES (1)",
          "INSERT INTO schema_migrations VALUES ('1')")
TABLES = {"customers": "id", "orders": "customer_id"}


def tables(sharded: dict[str, str], *copied: str) -> contract.Tables:
    """sharded: the key of each table."""
    return contract.Tables(tuple(contract.ShardedTable(name, key) for name, key in sharded.items()), copied)


class ShardLab(Lab):
    shards, cluster_count, pooler_count = 6, 3, 2

    def setUp(self) -> None:
        super().setUp()
        for name in ("mover_stand_in.py", "shard_ledger.py"):
            shutil.copy(os.path.join(os.path.dirname(__file__), name), self.folder)
        self.clusters = [Pod(self, name, HOSTS[name]) for name in NAMES[:self.cluster_count]]
        self.first = self.clusters[0]
        for pod in self.clusters:
            pod.create_database(*SERVER)
            pod.evaluate("from scalableapp import logins\nfrom scalableapp.shards import member\n"
                         "logins.bring_in_line(logins.Binding('', {}, ''), True)\n"
                         "member.Member(values[0]).follow(True, True)", pod.data)
        self.poolers = {name: Pod(self, name, HOSTS[name]) for name in POOLERS[:self.pooler_count]}
        self.pooler_processes = {name: self.start_pooler(name) for name in self.poolers}
        self.await_poolers()
        self.mover: subprocess.Popen[bytes] | None = None
        numbers = tuple(range(len(self.clusters)))
        self.settings = contract.Sharding(
            id="", logical_shards=self.shards, created_sharded=False, tables=tables(TABLES), extensions=(), target={}, ready=numbers,
            hosts={str(number): contract.Hosts(write=name, read=name) for number, name in zip(numbers, NAMES)}, accepting=numbers,
            paused=False, hold="", backups=False, connections=45)
        self.of_stand_in: dict[str, Any] = {"poolers": dict.fromkeys(self.poolers, True), "dieAfter": None, "skip": []}

    def start_pooler(self, name: str) -> "subprocess.Popen[bytes]":
        pod = self.poolers[name]
        pod.mount("pooler", {"username": "app", "password": "of-clients", "database": "app"})
        return pod.start(*pod.module("pooler.main", contract.PoolerSettings(
            mode="Transaction", max_client_connections=1000, pool_size=5, tls_required=False, tls_names=(name,), write_host="pg",
            read_host="pg", second_host="pg-s1", protects_statements=True)))

    def await_poolers(self) -> None:
        eventually("the poolers are ready", lambda: all(get(name, "/ready") == {} for name in self.poolers))

    def restart_pooler(self, name: str) -> None:
        self.end(self.pooler_processes[name])
        self.pooler_processes[name] = self.start_pooler(name)

    def ask(self, **changes: Any) -> None:
        """Changes the settings as the operator does, or those of the stand-in."""
        self.of_stand_in = {name: changes.pop(name, value) for name, value in self.of_stand_in.items()}
        self.settings = replace(self.settings, id=str(time.monotonic()), **changes)
        self.first.write("sharding.json", json.dumps({**self.of_stand_in, "sharding": contract.encode(self.settings)}))

    def place(self, *clusters: int, **changes: Any) -> None:
        self.ask(target={**self.settings.target, **{f"shard_{shard}": cluster for shard, cluster in enumerate(clusters)}}, **changes)

    def start_mover(self, **changes: Any) -> None:
        if self.mover:
            self.end(self.mover)
        self.ask(**{"dieAfter": None, **changes})
        self.mover = self.first.start(self.python, "-I", os.path.join(self.folder, "mover_stand_in.py"), self.first.path("sharding.json"),
                                      self.first.data)

    def tag(self) -> dict[str, Any]:
        return dict(json.loads(self.first.read("tag")))

    def await_tag(self, what: str, holds: Any, seconds: float = 120) -> dict[str, Any]:
        try:
            return dict(eventually(what, lambda: holds(tag := self.tag()) and tag, seconds))
        except AssertionError as error:
            raise AssertionError(f"{error}: {self.tag()}") from None

    def await_problem(self, words: str) -> None:
        self.await_tag("the mover says: " + words, lambda tag: words in tag.get("problem", ""))

    def await_idle(self, *clusters: int, seconds: float = 120) -> dict[str, Any]:
        return self.await_tag(f"the shards are on {clusters}", lambda tag: tag.get("id") == self.settings.id and
                              tag["shards"] == list(clusters) and not tag["oldCopies"] and "move" not in tag, seconds)

    def request(self, *words: str) -> Any:
        done = self.first.run(self.python, "-I", "-m", "shards.request", *words)
        return json.loads(done.stdout) if done.returncode == 0 else done.stderr

    def through_pooler(self, database: str, *commands: str, login: str = "app:of-clients", host: str = "pooler") -> str:
        done = self.first.run("psql", f"postgresql://{login}@{host}/{database}", "-vON_ERROR_STOP=1", "-Atq",
                              *("-c" + command for command in commands))
        return (done.stdout + done.stderr).strip()

    def must(self, database: str, *commands: str) -> str:
        answer = self.through_pooler(database, *commands)
        self.assertNotRegex(answer, "ERROR|FATAL")
        return answer

    def session(self, database: str, text: str) -> "subprocess.Popen[bytes]":
        return self.first.session(f"postgresql://app:of-clients@pooler/{database}", text)

    @contextlib.contextmanager
    def slow_copy(self, *clusters: int) -> Iterator[None]:
        """Stands for the hours that a large shard takes: its copy follows, and the switch waits for a pooler that is not there."""
        poolers = self.of_stand_in["poolers"]
        self.place(*clusters, poolers={**poolers, "source": True})
        self.await_problem("the pooler at source does not answer")
        yield
        self.ask(poolers=poolers)

    def create_empty_shards(self, *clusters: int, **changes: Any) -> None:
        self.start_mover(tables=tables({}), target={f"shard_{n}": one for n, one in enumerate(clusters)}, **changes)
        self.await_idle(*clusters)

    def reshard(self, *clusters: int) -> dict[str, Any]:
        self.place(*clusters)
        return self.await_idle(*clusters)

    def name_shards(self, *more: str) -> None:
        self.first.sql(*SCHEMA, *more, user="app")
        self.start_mover()
        self.await_idle(*[-1] * self.shards)

    def split(self, *clusters: int, seconds: float = 120) -> None:
        self.place(*clusters)
        self.assertEqual(self.request("split")["objections"], [])
        self.await_idle(*clusters, seconds=seconds)

    def leftovers(self) -> list[str]:
        return [found for pod in self.clusters if (found := pod.sql(
            "SELECT slot_name FROM pg_replication_slots WHERE NOT temporary UNION ALL SELECT subname FROM pg_subscription UNION ALL "
            "SELECT pubname FROM pg_publication WHERE pubname <> 'scalableapp_shared' UNION ALL "
            "SELECT datname FROM pg_database WHERE NOT datistemplate AND "
            "(NOT datallowconn OR datconnlimit = 0 OR NOT has_database_privilege(datdba, oid, 'CONNECT'))"))]

    @contextlib.contextmanager
    def ledger(self, scene: str) -> Iterator[dict[str, Any]]:
        """Yields what the ledger has found, once the block has ended."""
        process = self.start(self.python, "-I", os.path.join(self.folder, "shard_ledger.py"), str(self.shards), *self.poolers,
                             stdin=subprocess.PIPE, stdout=subprocess.PIPE, **self.first.options())
        found: dict[str, Any] = {}
        self.await_orders()
        yield found
        self.await_orders()
        found.update(json.loads(process.communicate()[0]))
        print(f"SCENE {scene}: {found}", file=sys.stderr)

    def await_orders(self) -> None:
        def count() -> str:
            return self.through_pooler("shard_0", "SELECT max(id) FROM orders")

        before = count()
        eventually("shard_0 gets an order", lambda: (now := count()).isdigit() and now != before)

    def assert_nothing_lost(self, found: dict[str, Any]) -> None:
        self.assertGreater(found["acknowledged"], 0)
        self.assertEqual((found["lost"], found["doubled"], found["miscounted"]), (0, 0, 0))


class SmallShardLab(ShardLab):
    shards, cluster_count, pooler_count = 2, 2, 1
