"""Shards in two regions: links fail in the middle of moves and handovers."""
import time
from dataclasses import replace

from lab import eventually
from member_lab import main
from region_lab import RegionLab

MOVER_LOGIN = """
from scalableapp.mover import Problem, access
try:
    with access.server(values[0]).connect():
        result = "admitted"
except Problem as problem:
    result = str(problem)
"""
POOLS = """
from scalableapp.pooler import pgbouncer
result = [one["pool_size"] for one in pgbouncer.show("DATABASES") if one["name"] in ("app", "shard_0")]
"""


class Failovers(RegionLab):
    def lose_link_in_move(self, step: str, cluster: int, in_split: bool = False) -> None:
        """shard_1 leaves cluster 0, and the mover goes as far as it will."""
        east = self.east
        self.split(*((0,) if in_split else (0, 0)))
        eventually("shard_0 has left", lambda: east.mover()["shards"][0] == 0)
        self.west.await_map(0, -1 if in_split else 0)
        with east.first.stopping_before(step):
            east.place(0, 1)
            east.first.await_stop()
            self.cut(cluster)
        eventually("it ends or waits", lambda: "the other region is behind" in (tag := east.mover()).get("problem", "") or
                   (tag["shards"] == [0, 1] and "move" not in tag))

    def force(self) -> None:
        """The first keys that a client gets are new, and all that had crossed is there."""
        west = self.west
        self.cut(0, 1)
        west.ask(primary="west", term=2, force_term=2)
        key = eventually("west issues a key", lambda: (found := west.sql("app", "SELECT nextval('customers_id_seq')")).isdigit() and found)
        eventually("west has every shard", lambda: west.customers() >= self.crossed, 30)
        self.assertGreater(int(key), max(west.customers()))
        west.add_customers()
        self.assertEqual([one.sql("SELECT count(*) FROM pg_subscription") for one in west.clusters], ["0", "0"])
        opened = [name for one in west.clusters for name in one.sql(
            "SELECT name FROM scalableapp_shards WHERE state IN ('active', 'unsplit')", database="postgres").split()]
        self.assertEqual(sorted(opened), ["shard_0", "shard_1"])


class InASplit(Failovers):
    def test_the_last_shard_returns_to_app_and_the_old_region_is_fenced_as_a_whole(self) -> None:
        east, west = self.east, self.west
        self.assertEqual(east.first.evaluate(MOVER_LOGIN, east.clusters[1].address), "admitted")
        east.sharding = replace(east.sharding, pools={"0": 3, "1": 4}, app_pool=7)
        east.place()
        for region in (east, west):
            eventually("the pooler has the operator's pools", lambda: region.pooler.evaluate(POOLS) == [7, 3])
        self.assertRegex(west.first.evaluate(MOVER_LOGIN, east.clusters[1].address), "certificate|unknown ca|SSL")
        self.lose_link_in_move("activate", 1, in_split=True)
        only_in_east = east.add_customers((1,))
        self.force()
        self.assertEqual(west.customers() & only_in_east, set())

        self.mend()
        eventually("east is fenced", lambda: east.said("writable") == [False] * 2 and east.said("reason")[1] == "Fenced")
        eventually("it says so", lambda: [east.first.status_of(path) for path in ("/writes", "/reads", "/fenced")] == [503, 503, 200])
        east.ask(primary="west", term=2, force_term=2, discard_term=2)
        east.await_state("Following")
        eventually("it has the same rows", lambda: east.customers() == west.customers())


class InAMove(Failovers):
    def test_the_targets_link_fails_before_the_copy(self) -> None:
        self.lose_link_in_move("create", 1)
        self.force()

    def test_the_sources_link_fails_before_the_fence(self) -> None:
        self.lose_link_in_move("close", 0)
        self.assertEqual(self.east.mover()["shards"], [0, 0])
        self.force()

    def test_the_targets_link_fails_before_the_activation(self) -> None:
        self.lose_link_in_move("activate", 1)
        self.force()

    def test_the_sources_link_fails_before_the_activation_and_keys_are_issued_afterwards(self) -> None:
        self.lose_link_in_move("activate", 0)
        self.crossed |= self.east.add_customers((1,))
        eventually("they have crossed", lambda: self.west.customers() == self.crossed)
        self.force()


class Handover(RegionLab):
    def test_no_cluster_is_promoted_until_all_have_their_last_writes(self) -> None:
        east, west = self.east, self.west
        self.split(0, 1)
        west.await_map(0, 1)
        with east.clusters[1].stopping_before("demote"):
            for region in (west, east):
                region.ask(primary="west", term=2, drained=True, flushed=0, jobs={region.name: 7})
            east.clusters[1].await_stop()
            self.cut(1)
            east.clusters[1].sql("INSERT INTO customers VALUES (1001)", database="shard_1")
        eventually("cluster 0 has its WAL", lambda: '"complete": 2' in west.first.sql("SHOW scalableapp.region"))
        time.sleep(3)
        self.assertEqual(west.said("writable"), [False, False])
        self.assertEqual((west.said("takeover")[0], west.first.status_of("/alone")), (None, 200))

        self.mend()
        eventually("west asks for the flush", lambda: west.said("takeover")[0] == 2)
        self.assertEqual((west.said("writable")[0], west.first.status_of("/flushing")), (False, 200))
        self.assertEqual(west.said("jobs")[0], {"east": 7})
        west.ask(flushed=2)
        west.await_state("Primary")
        self.assertEqual(west.first.status_of("/flushing"), 503)
        eventually("east knows that west writes", lambda: east.first.status_of("/alone") == 503)
        written = self.crossed | {1001} | west.add_customers()
        self.assertEqual(west.customers(), written)
        west.place(1, 1)
        east.await_map(1, 1)
        eventually("east serves reads", lambda: east.customers() == written)


if __name__ == "__main__":
    main()
