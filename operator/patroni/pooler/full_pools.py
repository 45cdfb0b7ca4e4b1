"""Keeps this pod's own queries out of the queue of a full pool. In `Session` mode, clients can hold every server connection for days."""
from typing import Any

from . import pgbouncer


def _full_database(name: str) -> dict[str, Any] | None:
    """Returns the pool's row of SHOW DATABASES if sessions hold all its server connections, and otherwise None."""
    held = sum(pool["sv_active"] for pool in pgbouncer.show("POOLS") if pool["database"] == name and pool["pool_mode"] == "session")
    return next((one for one in pgbouncer.show("DATABASES") if one["name"] == name and one["pool_size"] <= held), None) if held else None


def is_full(name: str) -> bool:
    """Whether sessions hold all server connections. It is never so in `Transaction` mode, where a query gets its turn."""
    return _full_database(name) is not None


def address_of(name: str) -> dict[str, str]:
    """Returns the address of the pool, which costs no further connection, or that of its server while the pool is full."""
    return pgbouncer.as_pool(database) if (database := _full_database(name)) else pgbouncer.as_client(name)
