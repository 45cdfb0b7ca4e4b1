"""Prepares each database pod for shard moves: maintains the role that moves data, reports free space and drops stale replication slots."""
import contextlib
import os
import shutil
import time

from psycopg2 import errors

from .. import logins, paths, sql
from ..mover import access
from . import MOVE, records

FREE_BYTES = "scalableapp-free-bytes"  # a file in the socket directory; transfer.py reads it with pg_read_file() before a move
EVERY_SECONDS = 10


def set_login(wanted: bool) -> None:
    with sql.superuser() as cursor:
        found = sql.rows(cursor, "SELECT rolpassword FROM pg_authid WHERE rolname = %s", logins.MOVER)
        if wanted and not found:
            sql.run(cursor, "CREATE ROLE {} SUPERUSER REPLICATION", logins.MOVER)
        if wanted and not (found and logins.matches(found[0][0], logins.movers_password())):
            sql.set_password(cursor, logins.MOVER, logins.movers_password())
        if not wanted and found and found[0][0]:
            sql.run(cursor, "ALTER ROLE {} NOLOGIN PASSWORD NULL", logins.MOVER)


def withdraw_pools() -> None:
    """Removes the stored pool sizes once `sharding` is off. The poolers would otherwise keep using them instead of `poolSize`."""
    with sql.superuser() as cursor:
        if sql.rows(cursor, records.EXISTS)[0][0]:
            cursor.execute("UPDATE public.scalableapp_sharding SET routing = routing - 'pools' - 'appPool' WHERE routing ? 'pools'")


def drop_slots_of_former_primary() -> None:
    """Drops the replication slots that a shard move left on a former primary. Patroni ignores logical slots, and a move cleans up only on
    the current primary."""
    with sql.superuser() as cursor, contextlib.suppress(errors.ObjectInUse, errors.UndefinedObject):
        cursor.execute("SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE pg_is_in_recovery() AND "
                       "(slot_name = %s OR slot_name ~ '^pg_[0-9]+_sync_[0-9]+_[0-9]+$')", (MOVE,))


def report_free_space(data: str) -> None:
    path = os.path.join(paths.SOCKETS, FREE_BYTES)
    with open(path + ".new", "w", encoding="ascii") as file:
        file.write(str(shutil.disk_usage(data).free))
    os.replace(path + ".new", path)


class Member:
    def __init__(self, data: str) -> None:
        self._data = data
        self._done_for: tuple[bool, bool] | None = None
        self._next = 0.0

    def follow(self, is_sharded: bool, is_primary: bool) -> None:
        if self._done_for == (is_sharded, is_primary) and (not is_sharded or time.monotonic() < self._next):
            return
        if is_sharded:
            access.server("")  # called only to write the password file that replication subscriptions use
            report_free_space(self._data)
        if is_primary:
            set_login(is_sharded)
            if not is_sharded:
                withdraw_pools()
        elif is_sharded:
            drop_slots_of_former_primary()
        self._done_for, self._next = (is_sharded, is_primary), time.monotonic() + EVERY_SECONDS
