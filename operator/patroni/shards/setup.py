"""Prepares a sharded database before any data moves: creates the shard map and empty shards, and stores the poolers' routing."""
import hashlib
import json

from .. import contract, logins, sql
from ..mover import Problem, catalog
from ..pooler import reset
from . import APPLICATION, copies, number_of, pooler_user, records, shard_name
from .clusters import Cluster, Clusters
from .records import Record


def name_shards(clusters: Clusters, settings: contract.Sharding) -> bool:
    """Creates the first shard map, which says where each shard is. If there are no tables to split, the shards begin empty. Otherwise all
    shards point to the unsharded database `app` until its rows are split among them."""
    first, count = clusters[0], settings.logical_shards
    present = [record for record in clusters.records if number_of(record.name) is not None]
    recorded = len({record.name for record in present})
    if present and any(record.state != records.UNSPLIT for record in present):
        if (before := clusters.routing[0].get("logicalShards", count)) != count:
            raise Problem(f"the data has {before} logical shards: set `sharding.logicalShards` to {before}")
        return False
    if recorded == count:
        return False
    with first.connect(APPLICATION) as cursor:
        is_empty = settings.created_sharded or not catalog.tables(cursor)
    state = records.NEW if is_empty and not settings.tables.sharded else records.UNSPLIT
    if state == records.NEW and clusters.unreachable:  # an unreachable cluster may have shards that cluster 0 forgot in a data loss
        raise Problem(f"waiting for cluster {min(clusters.unreachable)}")
    with first.transaction():
        first.cursor.execute("DELETE FROM public.scalableapp_moved_rows")
        first.cursor.execute("DELETE FROM public.scalableapp_shards WHERE epoch = 0; UPDATE public.scalableapp_sharding SET split = NULL, "
                             "routing = routing || %s", (json.dumps({"logicalShards": count}),))
        for number in range(count):
            first.store(Record(0, shard_name(number), 0, state))
    return True


def create_empty_shard(clusters: Clusters, settings: contract.Sharding) -> bool:
    for record in clusters.records:
        target = settings.target.get(record.name)
        if record.state == records.NEW and target is not None and target in settings.ready and target in clusters.reachable:
            copy = copies.create(clusters[target], record.name, 1, clusters[0], APPLICATION)
            with clusters[target].connect_as_superuser(record.name) as cursor:
                cursor.execute("SET search_path = public")
                for extension in settings.extensions:
                    sql.run(cursor, "CREATE EXTENSION IF NOT EXISTS {} CASCADE", extension)
            copies.activate(clusters[target], copy)
            return True
    return False


def enrol_databases(clusters: Clusters, settings: contract.Sharding) -> bool:
    """Adds new entries of `database.databases` to the shard map. Each starts on cluster 0, and can move to another cluster later."""
    known = {record.name for record in clusters.records}
    found = sql.rows(clusters[0].cursor, "SELECT datname FROM pg_database WHERE datname = ANY(%s::name[])",
                     [name for name in settings.target if number_of(name) is None and name not in known])
    for name, in found:
        clusters[0].store(Record(0, name, 1, records.ACTIVE))
    return bool(found)


def note_locations(clusters: Clusters) -> bool:
    noted = {record.name: record.peer for record in clusters.records if record.state == records.ELSEWHERE}
    wrong = [record for name, record in records.locate(clusters.records).items()
             if record.state in (records.ACTIVE, records.UNSPLIT) and noted.get(name, 0) != record.cluster
             and noted.get(name, 0) not in clusters.unreachable]
    for record in wrong:
        copies.note_location(clusters[0], record.name, record.cluster)
    return bool(wrong)


def ensure_pooler_login(cluster: Cluster, owner: str) -> None:
    user = pooler_user(owner)
    verifiers = dict(sql.rows(cluster.cursor, "SELECT rolname, rolpassword FROM pg_authid WHERE rolname IN (%s, %s)", owner, user))
    if owner not in verifiers:
        return
    if user not in verifiers:
        sql.run(cluster.cursor, "CREATE ROLE {} IN ROLE {}", user, owner)
    logins.copy_settings(cluster.cursor, user, owner, reset.ROLE_SETTINGS)
    if not logins.matches(verifiers.get(user), logins.poolers_password()):
        sql.set_password(cluster.cursor, user, logins.poolers_password())


def publish_routing(clusters: Clusters, settings: contract.Sharding, repaired_term: int | None) -> str:
    """Stores the poolers' routing settings on every cluster, so that a pooler can start while cluster 0 is down. Returns their hash."""
    owners = sorted({record.name for record in clusters.records if number_of(record.name) is None})
    routing = {"logicalShards": settings.logical_shards, "hosts": contract.encode(settings.hosts), "connections": settings.connections,
               "verifiers": dict(sql.rows(clusters[0].cursor, "SELECT rolname, rolpassword FROM pg_authid WHERE rolpassword IS NOT NULL "
                                                              "AND rolname = ANY(%s::name[])", owners))}
    if settings.pools is not None:
        routing |= {"pools": dict(settings.pools), "appPool": settings.app_pool}
    if repaired_term is not None:
        routing[records.REPAIRED] = repaired_term
    routing["id"] = hashlib.sha256(json.dumps(routing, sort_keys=True).encode()).hexdigest()[:16]
    for number, cluster in clusters.reachable.items():
        for owner in owners:
            ensure_pooler_login(cluster, owner)
        if clusters.routing[number] != routing:
            cluster.update("routing = %s", json.dumps(routing))
    # Store the spec's table list for the commands `shards check` and `shards split`, which run in a separate process.
    if clusters[0].value("SELECT tables FROM public.scalableapp_sharding") != (tables := contract.encode(settings.tables)):
        clusters[0].update("tables = %s", json.dumps(tables))
    return str(routing["id"])
