"""Creates, opens, closes and drops a shard's copy, which is the shard's database on one PostgreSQL cluster. Each step either changes the
shard map (records.py) in the same transaction, or is safe to repeat."""
import dataclasses

import psycopg2

from .. import sql
from ..mover import Problem, access, environment, replication, source
from . import MOVE, number_of, owner_of, records, split
from .clusters import Cluster
from .records import Record


def create(target: Cluster, name: str, epoch: int, origin: Cluster, original: str) -> Record:
    """Creates a database with the locale of `original`. Clients cannot connect to it until `activate` is called."""
    if sql.rows(target.cursor, "SELECT FROM pg_database WHERE datname = %s", name):
        raise Problem(f"cluster {target.number} already has a database {name} that is not in the map: rename or drop it")
    record = Record(target.number, name, epoch, records.COPYING, origin.number)
    target.store(record)
    access.create_closed(target.cursor, name, owner_of(name), access.locale_of(origin.cursor, original))
    return record


def activate(target: Cluster, record: Record, types_epoch: int = 0) -> None:
    """Opens the new copy to clients and records it as active. This transaction is what makes a shard's move take effect."""
    with target.transaction():
        sql.run(target.cursor, "GRANT CONNECT ON DATABASE {} TO PUBLIC, {}", record.name, owner_of(record.name))
        target.store(dataclasses.replace(record, state=records.ACTIVE, peer=None, note=str(types_epoch or "")))


def drop(cluster: Cluster, record: Record) -> None:
    sql.run(cluster.cursor, "DROP DATABASE IF EXISTS {} WITH (FORCE)", record.database)
    cluster.forget(record)


def close(origin: Cluster, record: Record, target: int) -> Record:
    """Records the old copy as closed to clients, and refuses new connections to it. The caller then ends its sessions. If the shard's rows
    are still in the unsharded database `app`, that database stays open, and the caller blocks the rows with triggers."""
    fenced = dataclasses.replace(record, state=records.FENCED, peer=target)
    with origin.transaction():
        origin.store(fenced)
        if not record.is_in_app:
            sql.run(origin.cursor, "ALTER DATABASE {} ALLOW_CONNECTIONS false", record.name)
    return fenced


def reopen(origin: Cluster, record: Record) -> None:
    if record.is_in_app:
        with split.opened(origin) as rows:
            rows.fence(split.departed(origin) - {number_of(record.name)})
        origin.store(dataclasses.replace(record, state=records.UNSPLIT, peer=None, note=""))
        return
    with origin.transaction():
        if record.database != record.name:
            sql.run(origin.cursor, "ALTER DATABASE {} RENAME TO {}", record.database, record.name)
        sql.run(origin.cursor, "ALTER DATABASE {} ALLOW_CONNECTIONS true", record.name)
        origin.store(dataclasses.replace(record, state=records.ACTIVE, peer=None, note=str(record.types_epoch or "")))


def retire(origin: Cluster, record: Record, state: str, note: str) -> None:
    """Records an old copy as retired and renames its database, which frees the name in case the shard moves back."""
    retired = dataclasses.replace(record, state=state, note=note)
    with origin.transaction():
        if retired.database != record.database:
            origin.cursor.execute("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = %s", (record.database,))
            sql.run(origin.cursor, "ALTER DATABASE {} RENAME TO {}", record.database, retired.database)
        origin.store(retired)


def drop_subscriptions(target: Cluster) -> None:
    for name, in sql.rows(target.cursor, "SELECT datname FROM pg_subscription JOIN pg_database d ON d.oid = subdbid WHERE subname = %s",
                          MOVE):
        with target.connect_as_superuser(name) as cursor:
            replication.drop_subscription(cursor, MOVE)


def end_replication(origin: Cluster, database: str, target: Cluster) -> None:
    drop_subscriptions(target)
    subscriber = source.system_identifier(target.cursor)
    # Ends the replication workers before dropping the slots. A worker still waiting to create its slot would otherwise create it later.
    origin.cursor.execute("SELECT pg_terminate_backend(active_pid) FROM pg_replication_slots WHERE database = %s AND "
                          "(slot_name = %s OR slot_name ~ %s)", (database, MOVE, f"^pg_[0-9]+_sync_[0-9]+_{subscriber}$"))
    source.drop_slots(origin.cursor, MOVE, database, subscriber)
    if sql.rows(origin.cursor, "SELECT FROM pg_database WHERE datname = %s AND datallowconn", database):
        try:
            with origin.connect_as_superuser(database) as cursor:  # older operator versions created the publication as a superuser
                cursor.execute("SET session_replication_role = replica")
                source.unpublish(cursor, MOVE)
        except psycopg2.Error as error:
            raise Problem(f"cannot drop the publication in {database}: {source.text_of(error)}") from None


def copy_settings(origin: Cluster, database: str, target: Cluster, name: str) -> None:
    """Copies the settings of the database and of its owner, such as search_path."""
    environment.store(target.cursor, name, environment.stored(origin.cursor, database, owner_of(database)))


def note_location(first: Cluster, name: str, cluster: int) -> None:
    pointer = Record(0, name, records.ELSEWHERE_EPOCH, records.ELSEWHERE, cluster)
    if cluster == 0:
        first.forget(pointer)
    else:
        first.store(pointer)
