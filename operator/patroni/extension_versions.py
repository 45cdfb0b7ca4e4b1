"""Finds installed extensions that are older than the version in the image. A new image replaces their libraries, but not their SQL objects.
They are never updated automatically, because an update can change results and cannot be undone."""
import re
from typing import Any

from . import contract, sql

DIFFERENT = ("SELECT quote_ident(name), installed_version, default_version FROM pg_available_extensions "
             "WHERE installed_version <> default_version ORDER BY 1")


def numbers_of(version: str) -> list[int]:
    return [int(number) for number in re.findall("[0-9]+", version)]


def outdated(cursor: Any, database: str) -> list[str]:
    """Returns a warning for each extension that is older than the image's version. Newer ones are ignored, as few can be downgraded."""
    return [f"the extension {name} in the database {database} has version {installed}, and the image has {default}. Read its release "
            f"notes, and once all members have that image, run `ALTER EXTENSION {name} UPDATE` there"
            for name, installed, default in sql.rows(cursor, DIFFERENT) if numbers_of(installed) < numbers_of(default)]


def findings(messages: list[str]) -> list[contract.Finding]:
    others = f". Other outdated extensions: {len(messages) - 1}" if len(messages) > 1 else ""
    return [contract.Finding("ExtensionOutdated", min(messages) + others)] if messages else []
