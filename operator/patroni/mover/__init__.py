"""The mover: moves a database that is in use to another server by logical replication. docs/moving.md has the design."""


class Problem(Exception):
    """An error whose message goes into the status. It names the remedy and contains no password."""


class Unfit(Problem):
    """An error for which a retry cannot succeed until the schema or the spec changes."""


def some(names: list[str]) -> str:
    return ", ".join(names[:3]) + (f" and {len(names) - 3} more" if len(names) > 3 else "")
