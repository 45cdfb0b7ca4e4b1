"""Guards a migration: ends one that blocks the application, and rolls back one that would break the running release."""
import re

from .. import shards

SCHEMA = "scalableapp_guard"
BLOCKED, BLOCKS, BREAKS = "MigrationBlocked", "MigrationBlocks", "MigrationBreaksRelease"
LONGEST_MESSAGE = 300


def group_of(database: str) -> str | None:
    """Returns the database's group, or None if it is not guarded. A group shares one schema, so a statement of one counts for all."""
    if re.fullmatch(r"shard_\d+", database):
        return "shards"
    return database if database == shards.APPLICATION else None
