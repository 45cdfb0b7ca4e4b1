"""Guards a migration: ends one that blocks the application, and rolls back one that would break the running release."""
import re

from .. import shards

SCHEMA = "scalableapp_guard"
BLOCKED, BLOCKS, BREAKS = "MigrationBlocked", "MigrationBlocks", "MigrationBreaksRelease"
LONGEST_MESSAGE = 300


def group_of(database: str) -> str | None:
    """Databases of one group have the same schema, so a statement of one counts for all. None: the database is not guarded."""
    if re.fullmatch(r"shard_\d+", database):
        return "shards"
    return database if database == shards.APPLICATION else None
