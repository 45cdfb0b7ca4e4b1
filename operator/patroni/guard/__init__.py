"""The migration guard: it ends a schema migration that blocks the application, and rolls back one that would break the running release."""
import re

from .. import shards

SCHEMA = "scalableapp_guard"
BLOCKED, BLOCKS, BREAKS = "MigrationBlocked", "MigrationBlocks", "MigrationBreaksRelease"
LONGEST_MESSAGE = 300


def group_of(database: str) -> str | None:
    """Returns the name of the group of databases that have the same schema as `database`: "shards" for a shard, and "app" for the main
    database `app`. Returns None for any other database, which the migration guard does not cover."""
    if re.fullmatch(r"shard_\d+", database):
        return "shards"
    return database if database == shards.APPLICATION else None
