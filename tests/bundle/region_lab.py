"""Two regions on loopback, each with two clusters of one whole member and a pooler. The test has the operator's part."""
import contextlib
import json
import os
import time
from collections.abc import Iterator
from dataclasses import replace
from typing import Any

from lab import Pod, eventually, get, sh
from member_lab import MEMBER, PASSWORD, Member, MemberLab, planned_members
from scalableapp import contract
from shard_lab import tables

SETS = ("shop-pg", "shop-pg-s1")
ADDRESSES = {"east": ("127.0.2.1", "127.0.2.2", "127.0.3.1"), "west": ("127.0.2.3", "127.0.2.4", "127.0.3.2")}  # the last is the pooler's
# A function waits while a file has its name.
IN_A_REGION = """
import os, time
from scalableapp import paths
from scalableapp.patching import patch
from scalableapp.pooler import member
from scalableapp.regions import servers
from scalableapp.shards import copies
from scalableapp.wiring import Ha

def stoppable(function, *arguments):
    while os.path.exists(function.__name__):
        open("stopped", "w").close()
        time.sleep(0.05)
    return function(*arguments)

member.addresses = lambda _, selector: {selector: True}
patch(servers, "login", lambda login, host, port: login(paths.LISTEN if host == "127.0.0.1" else host, port))
patch(Ha, "demote", stoppable)
for name in ("create", "close", "activate", "retire"):
    patch(copies, name, stoppable)
"""


class RegionMember(Member):
    def prepare(self, config: dict[str, Any]) -> str:
        self.mount("regions", {"replication": "replication-password"})
        self.environment["REPLICATION_PASSWORD"] = "of-" + self.namespace
        config["bootstrap"]["dcs"]["postgresql"]["parameters"].update(ssl_ca_file=self.path("mounts/ca/ca.crt"), fsync="off",
                                                                      shared_buffers="32MB")
        config["bootstrap"]["initdb"].append("no-sync")
        return IN_A_REGION + MEMBER

    @contextlib.contextmanager
    def stopping_before(self, function: str) -> Iterator[None]:
        self.write(function, "")
        yield
        os.remove(self.path(function))

    def await_stop(self) -> None:
        eventually("it has reached that step", lambda: os.path.exists(self.path("stopped")))


class Region:
    def __init__(self, lab: "RegionLab", name: str) -> None:
        self.lab, self.name, self.peer = lab, name, "west" if name == "east" else "east"
        lab.authority = dict(zip(("ca.key", "ca.crt"), lab.self_signed(name)))
        lab.call("", {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}})
        hosts = [f"{one}-rw.{name}.svc" for one in SETS]
        with open(os.path.join(lab.folder, "hosts"), "a", encoding="ascii") as file:
            file.writelines(f"{address} {host}\n" for address, host in zip(ADDRESSES[name], hosts))
        spec = {"loadBalancer": {"algorithm": "RoundRobin"}, "database": {"replicas": 0, "sharding": {"logicalShards": 2, "clusters": 2}},
                "geo": {"region": name, "primary": {"region": "east"}, "regions": [
                    {"name": one, "web": "http://" + one, "database": at[0] + ":5432", "clusters": [at[1] + ":5432"]}
                    for one, at in ADDRESSES.items()]}}
        self.clusters = [RegionMember(lab, number + 2 * (name == "west"), planned_members(spec, name, one)[0])
                         for number, one in enumerate(SETS)]
        self.first = self.clusters[0]
        self.pooler = Pod(lab, "pooler-" + name, ADDRESSES[name][2])
        self.pooler.mount("pooler", {"username": "app", "password": PASSWORD, "database": "app"})
        self.pooler.mount("regions", {"replication": ""})
        self.pooler.start(*self.pooler.module("pooler.main", contract.PoolerSettings(
            mode="Transaction", max_client_connections=100, pool_size=5, tls_required=False, tls_names=("pooler",), write_host=hosts[0],
            read_host=hosts[0], second_host=hosts[1], protects_statements=True)))
        self.wish = contract.Regions(name, "east", 1, self.peer, port=5432)
        self.sharding = contract.Sharding(
            id="", logical_shards=2, created_sharded=False, tables=tables({"customers": "id"}), extensions=(), target={}, ready=(0, 1),
            hosts={str(number): contract.Hosts(host, host) for number, host in enumerate(hosts)}, accepting=(0, 1), paused=False, hold="",
            backups=False, connections=45, two_regions=True)

    def ask(self, **changes: Any) -> None:
        self.wish, twins = replace(self.wish, **changes), ADDRESSES[self.peer]
        for number, member in enumerate(self.clusters):
            other = contract.Sibling(self.clusters[1 - number].scope, twins[1 - number], 5432)
            settings = contract.MemberSettings(
                poolers=self.pooler.address, cluster=number, sharding=None if number else self.sharding,
                regions=replace(self.wish, host=twins[number], cluster=number, siblings={str(1 - number): other}))
            eventually("it has stored the settings", lambda: self._store(member, settings))

    def _store(self, member: Member, settings: contract.MemberSettings) -> Any:
        """With the resource version, because the member writes its claim into the same annotation."""
        path = f"endpoints/{member.scope}-config"
        metadata = self.lab.call(path, namespace=self.name)["metadata"]
        notes = metadata.get("annotations", {})
        if "config" not in notes:
            return False
        notes["config"] = json.dumps({**json.loads(notes["config"]), "scalableapp": json.dumps(contract.encode(settings))})
        return self.lab.call(path, {"metadata": metadata}, "PATCH", self.name)

    def place(self, *clusters: int) -> None:
        self.sharding = replace(self.sharding, id=str(time.monotonic()), target={f"shard_{n}": one for n, one in enumerate(clusters)})
        self.ask()

    def mover(self) -> Any:
        return self.first.tags().get("shards", {})

    def await_map(self, *clusters: int) -> None:
        eventually(f"{self.name} has the shards on {clusters}", lambda: (tag := self.mover()).get("shards") == list(clusters) and
                   tag.get("routed") == 2 and "move" not in tag and not tag["oldCopies"])

    def said(self, key: str) -> list[Any]:
        return [one.tags().get("region", {}).get(key) for one in self.clusters]

    def await_state(self, state: str) -> None:
        eventually(f"{self.name} is {state}", lambda: self.said("state") == [state] * 2 and all(self.said("inSync")), 300)

    def sql(self, database: str, command: str) -> str:
        """Through the pooler. Returns the error too."""
        done = self.pooler.run("psql", f"postgresql://app:{PASSWORD}@{self.pooler.address}/{database}", "-Atqc", command)
        return (done.stdout + done.stderr).strip()

    def add_customers(self, shards: tuple[int, ...] = (0, 1)) -> set[int]:
        """More than a sequence writes to the WAL ahead of time."""
        keys = [int(key) for key in self.sql("app", "SELECT nextval('customers_id_seq') FROM generate_series(1, 100)").split()]
        for shard in shards:
            self.lab.assertEqual(self.sql(f"shard_{shard}", f"INSERT INTO customers SELECT key FROM unnest(ARRAY{keys}) key "
                                                            f"WHERE key % 2 = {shard}"), "")
        return {key for key in keys if key % 2 in shards}

    def customers(self) -> set[int]:
        return {int(key) for shard in (0, 1) for key in self.sql(f"shard_{shard}", "TABLE customers").split() if key.isdigit()}


class RegionLab(MemberLab):
    """Begins with two shards that are still in `app`."""

    def setUp(self) -> None:
        super().setUp()
        self.name_user()
        self.east, self.west = Region(self, "east"), Region(self, "west")
        self.addCleanup(self.mend)
        eventually("the pooler is ready", lambda: get(self.east.pooler.address, "/ready") == {}, 300)
        self.assertEqual(self.east.sql("app", "CREATE TABLE customers (id bigserial PRIMARY KEY)"), "")
        for region in (self.east, self.west):
            region.place()
            region.await_map(-1, -1)
        self.crossed = self.east.add_customers()
        self.west.await_state("Following")
        eventually("west serves reads", lambda: self.west.customers() == self.crossed)

    def split(self, *clusters: int) -> None:
        self.east.place(*clusters)
        self.east.first.sql("UPDATE scalableapp_sharding SET split = tables", database="postgres")

    def cut(self, *clusters: int) -> None:
        """No member reaches these clusters of the other region."""
        rules = [f"meta skgid {member.group} ip daddr {far.clusters[number].address} reject with tcp reset"
                 for near, far in ((self.east, self.west), (self.west, self.east)) for member in near.clusters for number in clusters]
        sh("nft", "-f", "-", input="table ip links { chain out { type filter hook output priority 0;\n" + "\n".join(rules) + "\n}; }")
        for number in clusters:
            self.west.clusters[number].sql("SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_wal_receiver")

    @staticmethod
    def mend() -> None:
        sh("nft", "flush", "ruleset")
