"""Measures each shard's size and transaction rate for the status. It does not share the thread that moves shards, as a move can take
hours."""
import contextlib
import time
from collections.abc import Mapping

from .. import contract, sql
from ..mover import Problem
from . import APPLICATION, records, tables
from .clusters import Clusters

EVERY_SECONDS = 15
# Relative changes below these are not reported, because each report rewrites a pod annotation and the status.
SIZE_TOLERANCE, RATE_TOLERANCE = 0.05, 0.25


def steady(before: Mapping[str, int], now: dict[str, int], tolerance: float) -> dict[str, int]:
    return {name: before[name] if name in before and abs(value - before[name]) <= max(before[name] * tolerance, 1) else value
            for name, value in now.items()}


class Load:
    def __init__(self) -> None:
        self._clusters = Clusters(exclusive=False)
        self._counts: dict[tuple[int, str], tuple[float, int]] = {}
        self._next = 0.0
        self.tag: contract.ShardLoadTag | None = None

    def follow(self, settings: contract.Sharding | None) -> None:
        if settings is None:
            self._clusters.close()
            self.tag = None
        elif time.monotonic() >= self._next:
            self._next = time.monotonic() + EVERY_SECONDS
            self._clusters.refresh(settings.hosts)
            with contextlib.suppress(Problem):  # a cluster has just become unreachable
                self._measure(settings)

    def _measure(self, settings: contract.Sharding) -> None:
        located = records.locate(self._clusters.records)
        sizes, rates, counts = self._estimate_unsplit(settings, located), {}, {}
        for number, cluster in self._clusters.reachable.items():
            names = [name for name, record in located.items() if record.cluster == number and not record.is_in_app]
            for name, size, count in sql.rows(cluster.cursor, "SELECT datname, pg_database_size(datid), xact_commit + xact_rollback "
                                                              "FROM pg_stat_database WHERE datname = ANY(%s::name[])", names):
                sizes[name], counts[number, name] = (size or 0) >> 20, (time.monotonic(), count)
                if (before := self._counts.get((number, name))) and count >= before[1]:
                    rates[name] = round((count - before[1]) / (time.monotonic() - before[0]))
        self._counts = counts
        last = self.tag or contract.ShardLoadTag({}, {})
        self.tag = contract.ShardLoadTag(steady(last.size_mib, sizes, SIZE_TOLERANCE), steady(last.rate, rates, RATE_TOLERANCE))

    def _estimate_unsplit(self, settings: contract.Sharding, located: dict[str, records.Record]) -> dict[str, int]:
        names = [name for name, record in located.items() if record.is_in_app]
        if not names:
            return {}
        with self._clusters[0].connect(APPLICATION) as cursor:
            size = tables.bytes_per_shard(cursor, tables.sharded(cursor, settings.tables.sharded), settings.logical_shards)
        return dict.fromkeys(names, size >> 20)
