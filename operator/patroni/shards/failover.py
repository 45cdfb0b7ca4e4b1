"""Repairs a sharded database after a forced failover to the other region, in which each PostgreSQL cluster loses its last writes.

Two things can be wrong. The shard map, which says where each shard is, may leave a shard closed to clients because its move was cut short.
And the sequences in the main database `app` may be behind the keys that the shards already use. The connection poolers pause all clients
until cluster 0 records that the repair is done (pooler/forced.py)."""
import logging
import time

import psycopg2

from .. import contract
from ..mover import Problem, source
from ..regions import state
from . import APPLICATION, copies, keys, records, repair
from .clusters import Clusters

WAIT_SECONDS = 20  # how long to wait for this region's other clusters to be promoted

logger = logging.getLogger(__name__)


def settle_map(clusters: Clusters, settings: contract.Sharding) -> bool:
    """Repairs the shard map. Returns False if a cluster is still unreachable, or the repair is unfinished, after WAIT_SECONDS."""
    deadline = time.monotonic() + WAIT_SECONDS
    while time.monotonic() < deadline:
        try:
            for cluster in clusters.reachable.values():  # the subscriptions of interrupted moves still point at the other region
                copies.drop_subscriptions(cluster)
            if not repair.repair_records(clusters, settings) and not clusters.unreachable:
                return True
        except (Problem, psycopg2.Error) as error:
            logger.info("after the failover: %s", source.text_of(error))
        time.sleep(0.2)
        clusters.refresh(settings.hosts)
    return False


def repaired_term(clusters: Clusters, settings: contract.Sharding) -> int | None:
    """Repairs the shards if a forced region failover has happened since the last repair. Returns the last forced failover's term (a counter
    of changes of the primary region), or None if there was never a second region."""
    before: int | None = clusters.routing[0].get(records.REPAIRED)
    if before is None and not settings.two_regions:
        return None
    forced = state.forced_term(clusters[0].value(state.READ_CLAIM))
    if forced is None:  # a planned switch of regions is under way, or PostgreSQL has not yet reloaded the setting that names the primary
        return before
    if before is not None and before < forced:
        is_settled, check = settle_map(clusters, settings), keys.Check()
        check.follow(clusters, settings.tables)
        if check.findings or not is_settled:
            with clusters[0].connect(APPLICATION) as app:
                keys.skip_unchecked(app, keys.of_app(app, settings.tables))
        logger.info("repaired the map and the keys after the failover of term %d", forced)
    return forced
