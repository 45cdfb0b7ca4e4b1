"""A member's part in backups: the configuration that its archive_command reads, the server that the backup pod copies the data
from, and a check that the archive keeps up."""
import glob
import os
import time
from typing import Any

import paths
import sql
from backup import pgbackrest

CHECK_EVERY_SECONDS = 10
# Above the 60 s that PostgreSQL pauses after three failures. failed_count is no help: it stays 0 while the repository hangs.
STALLED_SECONDS = 90


def oldest_waiting(data: str) -> float | None:
    """When the WAL segment that has waited longest was completed."""
    names = sorted(glob.glob(os.path.join(data, "pg_wal", "archive_status", "*.ready")))
    try:
        return os.path.getmtime(names[0]) if names else None
    except FileNotFoundError:
        return None


class Archiver:
    def __init__(self, data: str) -> None:
        self._data = data
        self._configuration = pgbackrest.Configuration("archive")  # named in operator/plan/database/settings.cpp
        self._server_configuration = pgbackrest.Configuration("server")
        self._server = pgbackrest.Server(self._server_configuration)
        self._tag: dict[str, Any] = {}
        self._next_check = 0.0

    def reload(self) -> None:
        self._server.reload()

    def follow(self, settings: dict[str, Any], is_primary: bool) -> dict[str, Any]:
        """Returns the tag for the operator and the backup pod. Its `id` names the repository that this primary archives to."""
        if settings.get("backupServer"):
            self._server_configuration.write(pgbackrest.server_options())
            self._server.start()
        else:
            self._server.stop()
        repository = settings.get("archive")
        if not repository:
            self._tag = {}
            return self._tag
        try:
            # One process sends the segments in order, so a hole in the archive is always a gap.
            self._configuration.write({**pgbackrest.repository_options(repository), "archive-async": "y", "process-max": "1",
                                       "pg1-path": self._data, "pg1-socket-path": paths.SOCKETS})
        except pgbackrest.Problem as problem:
            self._tag = {"error": str(problem), **self._stalled()} if is_primary else {}
            return self._tag
        if not is_primary:
            self._tag = {}
        elif self._tag.get("id") != repository["id"] or time.monotonic() >= self._next_check:
            self._next_check = time.monotonic() + CHECK_EVERY_SECONDS
            self._tag = self._check(repository["id"])
        return self._tag

    def _stalled(self) -> dict[str, Any]:
        since = oldest_waiting(self._data)
        return {"stalledSince": int(since)} if since is not None and time.time() - since >= STALLED_SECONDS else {}

    def _check(self, repository: str) -> dict[str, Any]:
        with sql.superuser() as cursor:
            mode, command = sql.rows(cursor, "SELECT current_setting('archive_mode'), current_setting('archive_command')")[0]
        if mode == "off" or "archive-push" not in command:
            return {}
        if self._tag.get("id") != repository:
            try:
                self._push_history()
            except pgbackrest.Problem as problem:
                return {"error": str(problem), **self._stalled()}
        stalled = self._stalled()
        return {"id": repository, **stalled, **({"error": self._last_error()} if stalled else {})}

    def _push_history(self) -> None:
        """PostgreSQL archives a history file only at a promotion, which may have been before archiving began. Without it a
        restore into the same repository would use the number of this timeline again."""
        for history in sorted(glob.glob(os.path.join(self._data, "pg_wal", "*.history")))[-1:]:
            self._configuration.run("archive-push", "--no-archive-async", history, timeout=30)

    def _last_error(self) -> str:
        for name in sorted(glob.glob(os.path.join(pgbackrest.SPOOL, "archive", pgbackrest.STANZA, "out", "*.error"))):
            with open(name, encoding="utf-8", errors="replace") as file:
                code, _, text = file.read().partition("\n")
            return str(self._configuration.problem(text, int(code) if code.isdigit() else 0))
        return ""
