"""The map of the shards. Each cluster records its own copies in its database `postgres`, so the map survives a deleted resource and
returns with a restore. Of several copies, the one with the highest epoch counts.

    source:  unsplit or active > fenced > compared > dropped (`released`, for rows in `app`, until the split ends)
                                       '> kept
    target:  copying > active
"""
import dataclasses
from collections.abc import Iterable
from typing import Any

from . import APPLICATION, number_of

NEW, UNSPLIT, COPYING, ACTIVE, FENCED = "new", "unsplit", "copying", "active", "fenced"
COMPARED, KEPT, RELEASED = "compared", "kept", "released"
# Cluster 0 also records where every other database is, so that the map has no holes while a cluster is down.
ELSEWHERE, ELSEWHERE_EPOCH = "elsewhere", -1
REPAIRED = "repaired"  # the routing's key for the last forced term whose map and keys the mover has repaired

CREATE = """
    CREATE TABLE public.scalableapp_shards (name text, epoch int, state text NOT NULL, peer int, note text NOT NULL DEFAULT '',
                                            PRIMARY KEY (name, epoch));
    CREATE TABLE public.scalableapp_sharding (routing jsonb NOT NULL, tables jsonb, split jsonb, touched timestamptz);
    INSERT INTO public.scalableapp_sharding VALUES ('{}');
    GRANT SELECT ON public.scalableapp_shards, public.scalableapp_sharding TO app"""
# A table on cluster 0 that records how many rows of each table of `app` each shard has taken.
CREATE_MOVED_ROWS = """
    SET client_min_messages = warning;
    CREATE TABLE IF NOT EXISTS public.scalableapp_moved_rows (shard int PRIMARY KEY, counts jsonb NOT NULL)"""
# The owner is checked, because PostgreSQL 14 lets every user create tables in this schema.
EXISTS = ("SELECT count(*) = 2 FROM pg_class c JOIN pg_roles r ON r.oid = relowner WHERE rolsuper AND "
          "c.oid IN (to_regclass('public.scalableapp_shards'), to_regclass('public.scalableapp_sharding'))")
READ = ("SELECT routing, (SELECT coalesce(json_agg(json_build_array(name, epoch, state, peer, note) ORDER BY name, epoch), '[]') "
        "FROM public.scalableapp_shards) FROM public.scalableapp_sharding")


@dataclasses.dataclass(frozen=True)
class Record:
    cluster: int
    name: str
    epoch: int
    state: str
    peer: int | None = None  # the cluster at the other end of this copy's move
    note: str = ""

    @property
    def is_in_app(self) -> bool:
        return self.epoch == 0 and number_of(self.name) is not None

    @property
    def types_epoch(self) -> int:
        """The last epoch in which the OIDs of the database's own types changed. A serving copy stores it in `note`."""
        return int(self.note) if self.state in (ACTIVE, FENCED) and self.note.isdigit() else 0

    @property
    def database(self) -> str:
        if self.is_in_app:
            return APPLICATION
        return f"{self.name}-epoch-{self.epoch}" if self.state in (COMPARED, KEPT) else self.name


def parse(cluster: int, rows: list[list[Any]]) -> list[Record]:
    return [Record(cluster, *row) for row in rows]


def hosts_in(routing: dict[str, Any], domain: str) -> dict[str, dict[str, str]]:
    """Returns the routing's hosts with their domain replaced by `domain`, such as ".shop.svc"."""
    return {number: {use: host.partition(".")[0] + domain for use, host in one.items()} for number, one in routing["hosts"].items()}


def locate(records: Iterable[Record]) -> dict[str, Record]:
    """Returns the copy that clients should use for each name. If only cluster 0 knows of it, its state is ELSEWHERE."""
    found: dict[str, Record] = {}
    for record in sorted(records, key=lambda one: one.epoch):
        if record.state == ELSEWHERE and record.peer is not None:
            found[record.name] = dataclasses.replace(record, cluster=record.peer)
        elif record.state in (UNSPLIT, ACTIVE, FENCED):
            found[record.name] = record
    return found
