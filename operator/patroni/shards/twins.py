"""Waits until a step of a shard move has "crossed", that is, has been replicated to the other region.

A move copies a shard to another PostgreSQL cluster, closes the old copy to clients, opens the new copy, and drops the old one. Each cluster
replicates separately, so after a forced failover one may be further into the move than another. Three waits keep that repairable:

  before clients are paused       wait for all clusters, so that the other region has every earlier move and the shard's new copy
  before the new copy opens       wait for the closing of the old copy, so that the other region never has two open copies
  before the old copy is dropped  wait for the opening of the new copy, so that the other region is never left without a copy"""
import time

from .. import sql
from ..mover import Problem
from ..regions.state import SLOT
from .clusters import Cluster

SECONDS = 3


def has_crossed(cluster: Cluster, column: str = "replay_lsn") -> bool:
    """Waits until the other region has the cluster's current WAL. Returns False on timeout, or at once if it is not connected."""
    position, deadline = cluster.value("SELECT pg_current_wal_flush_lsn()"), time.monotonic() + SECONDS
    query = f"SELECT {column} >= %s FROM pg_stat_replication WHERE application_name = %s"
    while (found := sql.rows(cluster.cursor, query, position, SLOT)) and time.monotonic() < deadline:
        if any(has_all for has_all, in found):
            return True
        time.sleep(0.01)
    return False


def require_crossed(cluster: Cluster, column: str = "replay_lsn") -> None:
    if not has_crossed(cluster, column):
        raise Problem(f"the other region is behind on cluster {cluster.number}, or away: moves go on when it has caught up, or when "
                      "`geo.regions` no longer lists it")
