"""`GET /waits` of database pods and poolers reports how many clients wait for a lock or a connection. While some do, the operator adds no
web pods."""
from collections.abc import Callable, Mapping, Sequence
from typing import Any

# The shortest wait that counts. Shorter waits are normal, for example for a row that is being updated or for a new server connection.
LEAST_MILLISECONDS = 100
# Counts the clients that wait for a lock. Advisory locks are excluded, because programs wait on them by design, as in a leader election.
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
