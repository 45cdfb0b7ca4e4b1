"""Replicates the tables of `sharding.copiedTables` from `app` to every shard. The bundle's README has the design."""
from ... import contract
from .. import tables

NAME = "scalableapp_shared"  # names the slot, the publication and each copy's trigger, and prefixes a request to compare
MOST_KEYS = 5000  # the most keys of one table that wait for one shard; a comparison finds the others
# Each database has its own record of migrations. Django's two other tables are ordinary data once the spec names them.
OF_MIGRATIONS = set(tables.BOOKKEEPING) - {"django_content_type", "auth_permission"}

Key = tuple[str, ...]  # a key's columns as text; () stands for all rows of a table without a key
Keys = dict[Key, bool]  # the value is true if a statement has deleted the row in `app`


def listed(wanted: contract.Tables) -> tuple[str, ...]:
    """Returns the names of the tables to replicate."""
    excluded = OF_MIGRATIONS | {one.name.removeprefix("public.") for one in wanted.sharded}
    return tuple(sorted({name.removeprefix("public.") for name in wanted.copied} - excluded))
