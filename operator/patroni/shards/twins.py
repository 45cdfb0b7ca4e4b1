"""What the other region has of a move. Each cluster has a link of its own, so a forced failover can find them at different moments.
Three waits keep every such combination repairable:

    before the pause       all clusters have crossed, so the other region has every earlier move, and this copy
    before the activation  the fence has crossed, so it never has two open copies
    before the drop        the activation has crossed, so it never has none
"""
import time

from .. import sql
from ..mover import Problem
from ..regions.state import SLOT
from .clusters import Cluster

SECONDS = 3


def has_crossed(cluster: Cluster, column: str = "replay_lsn") -> bool:
    """Waits until the twin has the cluster's present WAL. Returns False after the timeout, or at once if it is not connected."""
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
