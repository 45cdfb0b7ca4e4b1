"""The last part of the command `shards check`: tries the split into shards in a temporary database, with a sample of each table."""
from typing import Any

from .. import contract
from ..mover import Unfit, access, contents, schema, source, trial
from . import APPLICATION, MOVE, copies, identity, split, tables
from .clusters import Cluster


def objections(first: Cluster, origin: Any, wanted: contract.Tables, count: int) -> list[str]:
    """Rehearses a split, and returns its problems. `origin` is a cursor in the unsharded database `app`. The rehearsal changes nothing in
    that database, except that it grants read access to the tables of extensions."""
    original = first.database(APPLICATION)
    try:
        with trial.database(original, access.locale_of(first.cursor, APPLICATION)) as scratch:
            copies.copy_settings(first, APPLICATION, first, scratch.name)
            schema.copy(origin, original.as_superuser, scratch)
            contents.share_extensions(original, scratch)
            with scratch.connect() as target:
                rows = publish(target, wanted, count)
                split.strip_copy(target, wanted)
                trial.copy_samples(origin, target, rows)
                trial.copy_unreplicated(origin, target, whole=False)
    except Unfit as problem:
        return [str(problem)]
    return []


def publish(cursor: Any, wanted: contract.Tables, count: int) -> list[str]:
    """Creates the publication that a real split would need, as a test, and drops it again. Returns the tables whose rows a split copies."""
    filters = {}
    for table in tables.with_key(cursor, wanted.sharded):
        identity.widen(cursor, table)
        filters.update(dict.fromkeys(table.leaves.values(), f"{table.shard_of(count)} = 0"))
    copied = {oid: leaf for table in tables.copied(cursor, wanted) for oid, leaf in table.leaves.items()}
    identity.ensure_any(cursor, list(copied))
    filters.update(dict.fromkeys(copied.values(), "true"))
    source.publish(cursor, MOVE, filters)
    cursor.execute("DROP PUBLICATION " + MOVE)
    return list(filters)
