"""The life of one copy of a shard on one cluster. Each function changes the database together with its record, or may be repeated."""
import dataclasses

import psycopg2

import sql
from mover import Problem, move, source
from shards import MOVE, number_of, owner_of, records, split
from shards.clusters import Cluster
from shards.records import Record


def create(target: Cluster, name: str, epoch: int, origin: int) -> Record:
    """Only superusers can connect until it is active."""
    if sql.rows(target.cursor, "SELECT FROM pg_database WHERE datname = %s", name):
        raise Problem(f"cluster {target.number} already has a database {name} that is not in the map: rename or drop it")
    record = Record(target.number, name, epoch, records.COPYING, origin)
    target.store(record)
    sql.run(target.cursor, "CREATE DATABASE {} OWNER {} TEMPLATE template0 CONNECTION LIMIT 0", name, owner_of(name))
    return record


def activate(target: Cluster, record: Record) -> None:
    """The commit of a move."""
    with target.transaction():
        sql.run(target.cursor, "ALTER DATABASE {} CONNECTION LIMIT -1", record.name)
        target.store(dataclasses.replace(record, state=records.ACTIVE, peer=None))


def drop(cluster: Cluster, record: Record) -> None:
    sql.run(cluster.cursor, "DROP DATABASE IF EXISTS {} WITH (FORCE)", record.database)
    cluster.forget(record)


def close(origin: Cluster, record: Record, target: int) -> Record:
    """Records the fence. For rows in `app` the triggers follow, and for a database the end of its sessions."""
    fenced = dataclasses.replace(record, state=records.FENCED, peer=target)
    with origin.transaction():
        origin.store(fenced)
        if not record.is_in_app:
            sql.run(origin.cursor, "ALTER DATABASE {} ALLOW_CONNECTIONS false", record.name)
    return fenced


def reopen(origin: Cluster, record: Record) -> None:
    if record.is_in_app:
        with split.opened(origin) as rows:
            rows.fence(split.departed(origin) - {number_of(record.name)}, attempts=3)
        origin.store(dataclasses.replace(record, state=records.UNSPLIT, peer=None, note=""))
        return
    with origin.transaction():
        if record.database != record.name:
            sql.run(origin.cursor, "ALTER DATABASE {} RENAME TO {}", record.database, record.name)
        sql.run(origin.cursor, "ALTER DATABASE {} ALLOW_CONNECTIONS true", record.name)
        origin.store(dataclasses.replace(record, state=records.ACTIVE, peer=None, note=""))


def retire(origin: Cluster, record: Record, state: str, note: str) -> None:
    """Renames the database, so that the shard can move back."""
    retired = dataclasses.replace(record, state=state, note=note)
    with origin.transaction():
        if retired.database != record.database:
            origin.cursor.execute("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = %s", (record.database,))
            sql.run(origin.cursor, "ALTER DATABASE {} RENAME TO {}", record.database, retired.database)
        origin.store(retired)


def end_replication(origin: Cluster, database: str, target: Cluster) -> None:
    for name, in sql.rows(target.cursor, "SELECT datname FROM pg_subscription JOIN pg_database d ON d.oid = subdbid WHERE subname = %s",
                          MOVE):
        with target.connect(name) as cursor:
            move.drop_subscription(cursor, MOVE)
    subscriber = source.system_identifier(target.cursor)
    # A worker that still waits for its slot would create it afterwards.
    origin.cursor.execute("SELECT pg_terminate_backend(active_pid) FROM pg_replication_slots WHERE database = %s AND "
                          "(slot_name = %s OR slot_name ~ %s)", (database, MOVE, f"^pg_[0-9]+_sync_[0-9]+_{subscriber}$"))
    source.drop_slots(origin.cursor, MOVE, database, subscriber)
    if sql.rows(origin.cursor, "SELECT FROM pg_database WHERE datname = %s AND datallowconn", database):
        try:
            with origin.connect(database) as cursor:
                sql.run(cursor, "DROP PUBLICATION IF EXISTS {}", MOVE)
        except psycopg2.Error as error:
            raise Problem(f"cannot drop the publication in {database}: {source.text_of(error)}") from None


def note_location(first: Cluster, name: str, cluster: int) -> None:
    pointer = Record(0, name, records.ELSEWHERE_EPOCH, records.ELSEWHERE, cluster)
    if cluster == 0:
        first.forget(pointer)
    else:
        first.store(pointer)
