"""The mover's first work after a forced failover of the region. Each cluster has lost its own last writes, so a shard may be closed,
and the sequences in `app` may be behind the keys in the shards. The poolers hold all clients until the routing says that the forced
term is repaired (pooler/forced.py)."""
import logging
import time

import psycopg2

from .. import contract
from ..mover import Problem, source
from ..regions import state
from . import APPLICATION, copies, keys, records, repair
from .clusters import Clusters

WAIT_SECONDS = 20  # the wait for the promotion of the other clusters

logger = logging.getLogger(__name__)


def settle_map(clusters: Clusters, settings: contract.Sharding) -> bool:
    """Repairs the map of the shards. Returns False if a cluster or a shard is still unavailable at the deadline."""
    deadline = time.monotonic() + WAIT_SECONDS
    while time.monotonic() < deadline:
        try:
            for cluster in clusters.reachable.values():  # their subscriptions lead to the other region
                copies.drop_subscriptions(cluster)
            if not repair.repair_records(clusters, settings) and not clusters.unreachable:
                return True
        except (Problem, psycopg2.Error) as error:
            logger.info("after the failover: %s", source.text_of(error))
        time.sleep(0.2)
        clusters.refresh(settings.hosts)
    return False


def repaired_term(clusters: Clusters, settings: contract.Sharding) -> int | None:
    """Returns the last forced term, after repairing it if it is new. Returns None if the database has never had a second region."""
    before: int | None = clusters.routing[0].get(records.REPAIRED)
    if before is None and not settings.two_regions:
        return None
    forced = state.forced_term(clusters[0].value(state.READ_CLAIM))
    if forced is None:  # the region is handing over, or has not reloaded its claim yet
        return before
    if before is not None and before < forced:
        is_settled, check = settle_map(clusters, settings), keys.Check()
        check.follow(clusters, settings.tables)
        if check.findings or not is_settled:
            with clusters[0].connect(APPLICATION) as app:
                keys.skip_unchecked(app, keys.of_app(app, settings.tables))
        logger.info("repaired the map and the keys after the failover of term %d", forced)
    return forced
