"""`GET /clients` of database and pooler pods: the connection count per address. The operator uses it to compute how many web pods fit."""
import collections
from collections.abc import Callable, Iterable, Mapping
from typing import Any

MOST_ADDRESSES = 500  # the operator reads at most 64 KiB of the response, and needs only the addresses with the most connections
SESSIONS = "SELECT pg_catalog.host(client_addr) FROM pg_catalog.pg_stat_activity WHERE backend_type = 'client backend'"


def counted(addresses: Iterable[str | None]) -> dict[str, dict[str, int]]:
    return {"clients": dict(collections.Counter(filter(None, addresses)).most_common(MOST_ADDRESSES))}


def of_member(query: Callable[[str], list[Any]]) -> dict[str, dict[str, int]]:
    return counted(address for address, in query(SESSIONS))


def of_pooler(rows: Iterable[Mapping[str, Any]]) -> dict[str, dict[str, int]]:
    """Counts the clients by address in the rows of PgBouncer's SHOW CLIENTS."""
    return counted(row["addr"] for row in rows if row["addr"] != "unix")
