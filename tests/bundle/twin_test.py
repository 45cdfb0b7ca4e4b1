"""A random schema is imported, split and moved while it is written to and changed. A twin, which nothing moves, gets every statement
that was committed. Each step is either refused beforehand with a remedy, which is then applied, or ends equal to the twin.

SEEDS=7 or SEEDS=1-20 chooses the schemas. The timing of the statements is not part of a seed."""
import contextlib
import dataclasses
import hashlib
import itertools
import json
import os
import queue
import random
import subprocess
import sys
import threading
import time
import unittest
from collections.abc import Callable, Iterator

from lab import Pod, eventually
from scalableapp import contract
from shard_lab import SmallShardLab
from twin_features import BASE, CUSTOMERS, FEATURES, SECOND_LOGIN, Feature

FEATURES_OF_A_SCHEMA = 10
SOURCE = "postgresql://app:it's%20a%20secret@pg-s1/source"
POOLED = "postgresql://app:of-clients@pooler/"
# Each transaction has a row in it, which says whether one without an answer was committed.
RECEIPTS = Feature("receipts", "CREATE TABLE receipts (n int PRIMARY KEY, customer int NOT NULL)", ())
IMPORTER = """
import json, sys
from scalableapp import contract
from scalableapp.mover import importer
importer.POLL_SECONDS = importer.RETRY_SECONDS = importer.RETRY_COPY_SECONDS = 0
one = importer.Importer()
for request in sys.stdin:
    one.follow(contract.Import('first', request.strip()), True)
    print(json.dumps(contract.encode(one.tag())), flush=True)"""
CONTENTS = """
    SELECT oid::regclass, relkind, coalesce(pg_partition_root(oid), oid)::regclass, query_to_xml(format(
        'SELECT encode(convert_to(to_jsonb(whole)::text, ''UTF8''), ''hex'') AS row FROM ONLY %s whole', oid::regclass), false, true, '')
    FROM pg_class WHERE oid >= 16384 AND relkind IN ('r', 'm')"""
# What the guide says that a split adds or changes. The last is the only line of the shared tables' event trigger that lacks its name.
OF_A_SPLIT = ("scalableapp", "INCREMENT BY", "REPLICA IDENTITY", "WHEN TAG IN ('ALTER TABLE', 'DROP INDEX')")

Rows = list[dict[str, object]]


@dataclasses.dataclass
class Statement:
    text: str
    databases: list[str]  # once the shards have names
    receipt: int | None = None  # none: a change of the schema
    error: str = ""


def contents(pod: Pod, database: str) -> dict[str, tuple[str, Rows]]:
    """By relation: the table that the spec names for it, which is empty for a materialized view, and its rows."""
    query = f"SELECT json_agg(json_build_array(name, kind, root, rows)) FROM ({CONTENTS}) AS c (name, kind, root, rows)"
    return {name: (root.replace('"', "") if kind == "r" else "",
                   [json.loads(bytes.fromhex(part.partition("<")[0])) for part in rows.replace("<row>\n", "").split("<row>")[1:]])
            for name, kind, root, rows in json.loads(pod.sql(query, database=database))}


class Twin(SmallShardLab):
    def __init__(self, seed: int) -> None:
        super().__init__("runTest")
        self.seed, self.dice, self.numbers = seed, random.Random(seed), itertools.count(1)
        self.sent: list[Statement] = []
        self.refusals: list[str] = []

    def __str__(self) -> str:
        return f"SEEDS={self.seed}"

    def setUp(self) -> None:
        super().setUp()
        self.other = self.clusters[1]
        major = int(self.first.sql("SHOW server_version_num")) // 10000
        self.assertEqual(str(major), os.environ.get("POSTGRESQL", str(major)))
        self.features = [BASE, *self.dice.sample([one for one in FEATURES if one.since <= major], FEATURES_OF_A_SCHEMA)]
        self.changes = {one.table: list(one.changes) for one in self.features if one.changes}
        self.sharded = {name: one.key for one in (RECEIPTS, *self.features) if one.key for name in (one.table, *one.more_sharded)}
        self.copied = [name for one in self.features for name in one.copied]
        self.other.sql("ALTER ROLE app REPLICATION", "CREATE DATABASE source OWNER app")
        self.other.sql(*(one.create for one in (RECEIPTS, *self.features)),
                       *(self.write(one, one.writes[0], k).text for one in self.features for k in range(CUSTOMERS)),
                       database="source", user="app")
        self.other.sql("CREATE DATABASE twin OWNER app TEMPLATE source")

    def write(self, feature: Feature, template: str, customer: int) -> Statement:
        number, key = next(self.numbers), feature.key_of(customer) if feature.key_of else ""
        shard = int(hashlib.md5(key.encode()).hexdigest()[:8], 16) % 2 if key else customer % 2
        text = template.format(k=customer, n=number, key=key)
        if not feature.key:  # `app` has no receipts after the split, so such a statement must not fail
            return Statement(text, ["app"], -number)
        return Statement(f"{text}; INSERT INTO receipts VALUES ({number}, {shard})", [f"shard_{shard}"], number)

    def change(self, *databases: str) -> Statement:
        if not (names := sorted(table for table, left in self.changes.items() if left)):
            return Statement(f"CREATE TYPE spare_{next(self.numbers)} AS (n int)", list(databases))
        return Statement(self.changes[self.dice.choice(names)].pop(0), list(databases))

    @contextlib.contextmanager
    def traffic(self, url: str = "") -> Iterator[Callable[..., None]]:
        """One client writes through the pooler, or to `url`. Yields a function that has it change the schema of some databases."""
        due: queue.Queue[Statement] = queue.Queue()
        stop, dice = threading.Event(), random.Random(self.dice.random())

        def run() -> None:
            while not (stop.wait(0.05) and due.empty()):
                feature = dice.choice([one for one in self.features if one.key or not url])
                one = self.write(feature, dice.choice(feature.writes), dice.randrange(CUSTOMERS)) if due.empty() else due.get()
                for address in [url] if url else [POOLED + name for name in one.databases]:
                    done = self.first.run("psql", address, "-qc", one.text)
                    one.error += done.stderr if done.returncode else ""
                self.sent.append(one)

        def change(*databases: str) -> None:
            for _ in range(self.dice.randint(1, 2)):
                due.put(last := self.change(*databases))
            eventually("the schema is changed", lambda: any(one is last for one in self.sent))

        thread = threading.Thread(target=run)
        thread.start()
        try:
            yield change
        finally:
            stop.set()
            thread.join()

    def remedy(self, refusal: str, pod: Pod, database: str) -> None:
        advised = [command for one in self.features for words, command in one.remedies.items() if words in refusal]
        self.assertTrue(advised, "no remedy is known for: " + refusal)
        self.assertLess(self.refusals.count(refusal), 2, "the remedy does not work: " + refusal)  # once for each of import and split
        self.refusals.append(refusal)
        pod.sql(advised[0], database=database)
        if advised[0] == SECOND_LOGIN:
            self.first.mount("import-login", {"uri": SOURCE})
            self.first.mount("import", {"uri": "postgresql://copier:copier@pg-s1/source"})
        else:
            self.other.sql(advised[0], database="twin")

    def assert_equals_twin(self, *databases: tuple[Pod, str]) -> None:
        """databases: `app`, and then the shards that have left it."""
        app, *shards = [contents(*one) for one in databases]
        receipts = {row["n"] for one in (app, *shards) for row in one["receipts"][1]}
        self.other.sql("SELECT", *(one.text for one in self.sent if not one.error or one.receipt in receipts), database="twin", user="app")
        self.sent.clear()
        for name, (table, expected) in contents(self.other, "twin").items():
            in_app, in_shards = app[name][1], [row for shard in shards for row in shard[name][1]]
            if shards and table in self.copied:
                self.assertCountEqual(in_shards, expected * len(shards), name)
            elif shards and table:
                self.assertEqual(in_app if table in self.sharded else in_shards, [], name)
            found = in_shards if shards and (table in self.sharded or not table) else in_app
            issued = [row.pop("issued") for row in found if "issued" in row]
            self.assertEqual(len(issued), len(set(issued)), name)
            self.assertCountEqual(found, [{key: row[key] for key in row if key != "issued"} for row in expected], name)
        schema = self.other.schema_of("twin")
        for pod, database in databases:
            ours, theirs = ([line for line in one if not (shards and any(words in line for words in OF_A_SPLIT))]
                            for one in (pod.schema_of(database), schema))
            self.assertCountEqual(ours, theirs, database)

    def import_it(self) -> None:
        self.first.mount("import", {"uri": SOURCE})
        importer = self.start(self.python, "-I", "-c", IMPORTER, stdin=subprocess.PIPE, stdout=subprocess.PIPE, **self.first.options())

        def follow(request: str = "") -> dict[str, str]:
            assert importer.stdin and importer.stdout
            importer.stdin.write(request.encode() + b"\n")
            importer.stdin.flush()
            return dict(json.loads(importer.stdout.readline()))

        while (tag := follow())["step"] == "Checking":
            self.remedy(tag["problem"], self.other, "source")
        with self.traffic(SOURCE) as change:
            eventually("the copy follows", lambda: follow()["step"] == "Following", 60)
            change()  # unseen, so the cutover has to notice it
            for attempt in range(5):
                if (tag := follow(f"Cutover {attempt}"))["step"] == "Done":
                    break
                eventually("the copy follows again", lambda: follow()["step"] == "Following", 60)
        self.assertEqual((tag["step"], tag.get("warning")), ("Done", None), tag)
        self.assert_equals_twin((self.first, "app"))
        self.other.sql("DROP DATABASE source")

    def split_it(self) -> None:
        sharded = (contract.ShardedTable(name, key, (name.rpartition(".")[2] + "_pkey",)) for name, key in self.sharded.items())
        self.start_mover(tables=contract.Tables(tuple(sharded), tuple(self.copied)))
        self.await_idle(-1, -1)
        while objections := self.request("split")["objections"]:
            self.remedy(objections[0], self.first, "app")
        with self.traffic() as change:
            with self.slow_copy(1, 0):
                change("app")
            self.await_idle(1, 0, seconds=60)
            eventually("the split has ended", lambda: self.first.sql("SELECT count(*) FROM customers") == "0", 60)
        self.assert_settled((self.other, "shard_0"))

    def move_it(self) -> None:
        with self.traffic() as change:
            self.place(0, 0)
            time.sleep(self.dice.random() * 1.5)  # into any step of the move, the pause too
            change("shard_0", "shard_1", "app")
            self.await_idle(0, 0, seconds=60)
        self.assert_settled((self.first, "shard_0"))

    def assert_settled(self, first_shard: tuple[Pod, str]) -> None:
        self.assertEqual(([one for one in self.sent if one.error], self.tag()["kept"], self.leftovers()), ([], [], []))
        self.assert_equals_twin((self.first, "app"), first_shard, (self.first, "shard_1"))

    def runTest(self) -> None:
        self.import_it()
        self.split_it()
        self.move_it()
        print(f"SCENE {self}: {next(self.numbers)} statements, {len(self.refusals)} refusals remedied, with",
              *(one.table for one in self.features), file=sys.stderr)


if __name__ == "__main__":
    first, _, last = os.environ.get("SEEDS", "1-2").partition("-")
    suite = unittest.TestSuite(Twin(seed) for seed in range(int(first), int(last or first) + 1))
    sys.exit(not unittest.TextTestRunner().run(suite).wasSuccessful())
