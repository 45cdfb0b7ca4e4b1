"""A member's part in an upgrade: the data of the other major version, and the statistics that pg_upgrade does not carry over."""
import contextlib
import glob
import logging
import os
import shutil
from collections.abc import Callable

from .. import contract, data_directory, first_member, sql

# An annotation on Patroni's NAME-config with the system identifiers of the clusters that an upgrade or a rollback has replaced.
REPLACED = "scalableapp.dev/replaced-systems"
ANALYZE = ".analyze"  # suffix of the data directory's path: a file that exists until the statistics do

logger = logging.getLogger(__name__)


def path_of(data: str, major: str) -> str:
    return f"{data}.pg{major}"


def major_of(data: str) -> str | None:
    with contextlib.suppress(FileNotFoundError), open(os.path.join(data, "PG_VERSION"), encoding="ascii") as file:
        return file.read().strip()
    return None


def tags(data: str) -> contract.Tags:
    others = [path.removeprefix(path_of(data, "")) for path in glob.glob(path_of(glob.escape(data), "[0-9][0-9]"))]
    major = major_of(data)
    return contract.Tags(major=int(major) if major else None, kept_major=int(min(others)) if others else None)


def set_aside_if_replaced(data: str, read_notes: Callable[[], dict[str, str]]) -> None:
    """Sets aside data that an upgrade has replaced, so that the standby clones the new primary. An unreachable API server is harmless:
    Patroni could not start either, and refuses foreign data."""
    with contextlib.suppress(OSError):
        identifier = data_directory.system_identifier(data)
        notes = read_notes() if identifier else {}
        # A region that follows may copy the same data again that an earlier way back has replaced.
        if identifier in notes.get(REPLACED, "").split() and identifier != notes.get(first_member.NOTE):
            data_directory.set_aside(data, data_directory.DISCARDED, "was replaced by a major upgrade")


def discard_if_confirmed(data: str, confirmed: int | None) -> None:
    """Deletes the other version's data once the upgrade is confirmed. It renames first, so half a directory is never a way back."""
    known, trash = tags(data), data + ".confirmed"
    if confirmed == known.major and confirmed and known.kept_major is not None:
        logger.info("deleting the data of PostgreSQL %s, because `upgradeTo` was removed", known.kept_major)
        shutil.rmtree(trash, ignore_errors=True)
        os.rename(path_of(data, str(known.kept_major)), trash)
    if os.path.exists(trash):
        shutil.rmtree(trash)


def analyze_if_due(data: str) -> None:
    """Rebuilds the statistics after an upgrade. Rough ones come first, because queries are slow until there are any."""
    if not os.path.exists(data + ANALYZE):
        return
    with sql.superuser() as cursor:
        databases = sql.rows(cursor, "SELECT datname FROM pg_database WHERE datallowconn AND NOT datistemplate")
    for target in ("1", "DEFAULT"):
        for database, in databases:
            with sql.superuser(database) as cursor:
                cursor.execute("SET default_statistics_target TO " + target)
                cursor.execute("ANALYZE (SKIP_LOCKED)")
    data_directory.remove_marker(data + ANALYZE)
