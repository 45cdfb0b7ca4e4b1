"""The repositories below NAMESPACE/NAME in a bucket, one for each UID that an application of this name has had. Any of them may belong
to a running application in another cluster, so they are only read."""
import calendar
import dataclasses
import json
import posixpath
import re
import time
from typing import Any

from . import catalog, pgbackrest

SEARCH_EVERY_SECONDS = 3600
RETRY_SECONDS = 60
MOST_REPORTED = 8


@dataclasses.dataclass(frozen=True)
class Neighbor:
    name: str
    since: float  # the latest time at which its first database can have been created
    last_backup: int  # 0 if the repository has no backup
    identifiers: frozenset[int] = frozenset()  # the databases' system identifiers; empty if they cannot be decrypted
    database_bytes: int = 0

    def text(self) -> str:
        size = f", {self.database_bytes >> 20} MiB" if self.identifiers else ", another passphrase"
        return f"{self.name} (last backup {catalog.text_of(self.last_backup)}{size})" if self.last_backup else f"{self.name} (no backup)"


def folders_in(configuration: pgbackrest.Configuration, path: str) -> list[str]:
    listing = json.loads(configuration.run("repo-ls", "--output=json", "--repo1-path=/" + path))
    return sorted(name for name, entry in listing.items() if entry["type"] == "path" and name != ".")


def read(configuration: pgbackrest.Configuration, path: str) -> Neighbor:
    name = posixpath.basename(path)
    try:
        stanza = catalog.read_stanza(configuration, "--repo1-path=/" + path)
    except pgbackrest.Problem as problem:
        if problem.reason != "WrongPassphrase":
            raise
        # A rebuilt cluster may have been given a new passphrase. The labels of backups are dates, and are not encrypted.
        labels = " ".join(folders_in(configuration, f"{path}/backup/{pgbackrest.STANZA}"))
        times = [calendar.timegm(time.strptime(label, "%Y%m%d-%H%M%S")) for label in re.findall(r"\d{8}-\d{6}", labels)]
        return Neighbor(name, min(times, default=0), max(times, default=0))
    identifiers = frozenset(database["system-id"] for database in stanza["db"])
    since = min(identifiers, default=0) / (1 << 32)  # initdb puts the time into the upper half
    if not stanza["backup"]:
        return Neighbor(name, since, 0, identifiers)
    last = stanza["backup"][-1]
    return Neighbor(name, since, last["timestamp"]["stop"] + 1, identifiers, last["info"]["size"])


def describe(other: Neighbor, own: Neighbor, is_restored: bool) -> dict[str, Any]:
    """Describes another repository for the status. `is_restored` means that the user has already chosen this database's data."""
    same = bool(other.identifiers & own.identifiers)
    return {"name": other.name, "lastBackupAt": catalog.text_of(other.last_backup),
            "database": "Same" if same else "Earlier" if other.since < own.since and not is_restored else "Other",
            **({"databaseBytes": other.database_bytes} if other.identifiers else {})}


class Search:
    """The backup pod's search for neighboring repositories. A failed search is reported, and never fails a backup."""

    def __init__(self, configuration: pgbackrest.Configuration, path: str) -> None:
        """`path` is the path of this pod's repository, or empty if the repository is on a volume."""
        self._configuration = configuration
        self._parent, self._name = posixpath.split(path)
        self._found: list[dict[str, Any]] | None = None
        self._error = ""
        self._next = 0.0

    def refresh(self, is_restored: bool, at_once: bool = False) -> None:
        # The folder of a further cluster of shards is within that of cluster 0, which searches for all.
        if not self._parent or re.fullmatch(r"s\d+", self._name) or (time.monotonic() < self._next and not at_once):
            return
        errors, found = [], []
        try:
            own = read(self._configuration, f"{self._parent}/{self._name}")
            for name in folders_in(self._configuration, self._parent):
                try:
                    if name != self._name and (other := read(self._configuration, f"{self._parent}/{name}")).last_backup:
                        found.append(describe(other, own, is_restored))
                except (pgbackrest.Problem, ValueError) as problem:
                    errors.append(f"{name}: {problem}")
                    found += [known for known in self._found or () if known["name"] == name]
            self._found = sorted(found, key=lambda one: (one["database"] == "Earlier", one["lastBackupAt"]), reverse=True)
        except pgbackrest.Problem as problem:
            errors.append(str(problem))
        self._error = errors[0] if errors else ""
        self._next = time.monotonic() + (RETRY_SECONDS if errors else SEARCH_EVERY_SECONDS)

    def report(self, most: int | None = MOST_REPORTED) -> dict[str, Any]:
        return {**({} if self._found is None else {"otherRepositories": self._found[:most]}),
                **({"otherRepositoriesError": self._error} if self._error else {})}
