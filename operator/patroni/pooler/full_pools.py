"""Lets the pooler pod's own queries bypass a full PgBouncer pool. In `Session` mode, clients can hold all its connections for days."""
from typing import Any

from . import pgbouncer


def _full_database(name: str) -> dict[str, Any] | None:
    """Returns the pool's row of SHOW DATABASES if sessions hold all its server connections, and otherwise None."""
    held = sum(pool["sv_active"] for pool in pgbouncer.show("POOLS") if pool["database"] == name and pool["pool_mode"] == "session")
    return next((one for one in pgbouncer.show("DATABASES") if one["name"] == name and one["pool_size"] <= held), None) if held else None


def is_full(name: str) -> bool:
    """Whether clients in `Session` mode occupy all server connections of the pool. Always false in `Transaction` mode."""
    return _full_database(name) is not None


def address_of(name: str) -> dict[str, str]:
    """Returns the connection arguments for the pooler pod's own query. It goes through the pool, or straight to PostgreSQL if the pool is
    full. Using the pool saves a server connection."""
    return pgbouncer.as_pool(database) if (database := _full_database(name)) else pgbouncer.as_client(name)
