"""Reports, in a standby region, which database cluster holds each shard. A standby region moves no shards: it replicates the shard map."""
import dataclasses
import time

import psycopg2

from .. import contract
from ..mover import Problem, source
from . import coordinator, poolers, records, split
from .clusters import Clusters


class Follower:
    def __init__(self) -> None:
        self._clusters = Clusters(exclusive=False)
        self._routed: tuple[str, int] | None = None
        self._next = 0.0
        self.tag: contract.ShardsTag | None = None

    def follow(self, settings: contract.Sharding | None, find_poolers: poolers.Finder) -> None:
        """Updates the published shard status. `settings` is None unless this member is the standby leader of cluster 0."""
        if settings is None:
            self._clusters.close()
            self.tag = None
        elif time.monotonic() >= self._next:
            try:
                self.tag = self._read(settings, find_poolers)
            except (Problem, psycopg2.Error) as error:
                self.tag = dataclasses.replace(self.tag or contract.ShardsTag(), problem=source.text_of(error)[:400])
            self._next = time.monotonic() + coordinator.POLL_SECONDS

    def _read(self, settings: contract.Sharding, find_poolers: poolers.Finder) -> contract.ShardsTag:
        clusters = self._clusters
        clusters.refresh(settings.hosts)
        routing = clusters.routing.get(0, {})
        if 0 in clusters.unreachable or "hosts" not in routing:
            raise Problem("the map of the shards has not arrived from the primary region: apply the same `database.sharding` there")
        if routing["logicalShards"] != settings.logical_shards:
            raise Problem(f"the primary region has {routing['logicalShards']} logical shards: use the same `sharding.logicalShards`")
        # Ignores clusters that the primary region has removed. This region's replicas of them may still list shards that have moved away.
        removed = tuple(sorted(int(number) for number in settings.hosts if number not in routing["hosts"]))
        clusters.records = [record for record in clusters.records if record.cluster not in removed]
        if self._routed != (wanted := (routing["id"], len(records.locate(clusters.records)))):
            poolers.refresh(find_poolers, *wanted)
            self._routed = wanted
        tag = contract.ShardsTag(id=settings.id, routed=wanted[1], held=settings.hold or None,
                                 split=split.requested(clusters[0]) is not None)
        return dataclasses.replace(coordinator.with_map(tag, clusters, settings.logical_shards), empty=removed)
