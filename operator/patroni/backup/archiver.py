"""A member's part in backups: the configuration that its archive_command reads, the server that the backup pod copies the data
from, and a check that the archive keeps up."""
import glob
import os
import time
from typing import Any

from .. import paths, sql
from . import backlog, pgbackrest, stores

CHECK_EVERY_SECONDS = 10
# Above the 60 s that PostgreSQL pauses after three failures. failed_count is no help: it stays 0 while the repository hangs.
STALLED_SECONDS = 90


class Archiver:
    def __init__(self, data: str) -> None:
        self._data = data
        self._configuration = pgbackrest.Configuration("archive")  # named in operator/plan/database/settings.cpp
        self._server_configuration = pgbackrest.Configuration("server")
        self._server = pgbackrest.Server(self._server_configuration)
        self._tag: dict[str, Any] = {}
        self._next_check = 0.0
        self._most_bytes: int | None = None  # of waiting WAL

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
        self._most_bytes = settings["mostWaitingMiB"] << 20 if "mostWaitingMiB" in settings else None
        if is_primary and self._most_bytes is not None and (waiting := backlog.measure(self._data)).room(self._most_bytes) <= 0:
            backlog.discard(self._data, waiting)
            self._next_check = 0.0
        try:
            options = stores.repository_options(repository)
            # One process sends the segments in order, so a hole in the archive is always a gap.
            self._configuration.write({**options, "archive-async": "y", "process-max": "1",
                                       "pg1-path": self._data, "pg1-socket-path": paths.SOCKETS})
        except pgbackrest.Problem as problem:
            self._tag = {"error": str(problem), **self._backlog()} if is_primary else {}
            return self._tag
        if not is_primary:
            self._tag = {}
        elif self._tag.get("id") != repository["id"] or time.monotonic() >= self._next_check:
            self._next_check = time.monotonic() + CHECK_EVERY_SECONDS
            self._tag = {**self._check(repository["id"]), **stores.credentials_in(options)}
        return self._tag

    def _backlog(self) -> dict[str, Any]:
        waiting = backlog.measure(self._data)
        tag: dict[str, Any] = {"keepsServing": self._most_bytes is not None, "discardedAt": backlog.discarded_at(self._data)}
        tag = {name: value for name, value in tag.items() if value}
        if waiting.since is not None and time.time() - waiting.since >= STALLED_SECONDS:
            tag.update(stalledSince=int(waiting.since), minutesLeft=waiting.minutes_left(self._most_bytes))
        return tag

    def _check(self, repository: str) -> dict[str, Any]:
        with sql.superuser() as cursor:
            mode, command = sql.rows(cursor, "SELECT current_setting('archive_mode'), current_setting('archive_command')")[0]
        if mode == "off" or "archive-push" not in command:
            return {}
        if self._tag.get("id") != repository:
            try:
                self._push_history()
            except pgbackrest.Problem as problem:
                return {"error": str(problem), **self._backlog()}
        stalled = self._backlog()
        return {"id": repository, **stalled, **({"error": self._last_error()} if "stalledSince" in stalled else {})}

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
