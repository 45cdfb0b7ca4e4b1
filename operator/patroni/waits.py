"""`GET /waits` of members and poolers: how many clients the database keeps waiting. The operator adds no web pods while it does."""
from collections.abc import Callable, Mapping, Sequence
from typing import Any

# Shorter waits are ordinary: for a row that is being updated, or for a server connection that is being opened.
LEAST_MILLISECONDS = 100
# Counts the lock waits, without advisory locks, on which processes wait by design, for example to elect a leader.
LOCK_WAITS = f"""SELECT count(*) FROM pg_catalog.pg_stat_activity
    WHERE backend_type = 'client backend' AND wait_event_type = 'Lock' AND wait_event <> 'advisory'
      AND query_start < pg_catalog.clock_timestamp() - interval '{LEAST_MILLISECONDS} ms'"""


def of_member(query: Callable[[str], list[Any]]) -> dict[str, int]:
    return {"lockWaits": query(LOCK_WAITS)[0][0]}


def of_pooler(pools: Sequence[Mapping[str, Any]]) -> dict[str, int]:
    """Counts the waiting and the connected clients in the rows of PgBouncer's SHOW POOLS."""
    return {"clientsWaiting": sum(pool["cl_waiting"] for pool in pools
                                  if pool["maxwait"] * 1000 + pool["maxwait_us"] / 1000 >= LEAST_MILLISECONDS),
            "clients": sum(pool["cl_active"] + pool["cl_waiting"] for pool in pools)}
