"""Archives the WAL that a primary had not archived when it stopped or crashed, so that no start or switchover waits for the archive.
A standby archives nothing, and its next restartpoint would delete those segments. They therefore wait beside the data directory."""
import concurrent.futures
import contextlib
import glob
import logging
import math
import os
import shutil
import sys
import threading
import time
from typing import Any

import patroni.global_config as global_config
import psutil

from .. import contract, data_directory, sql
from ..patching import Method, patch
from . import backlog, pgbackrest

FOLDER = "unarchived-wal"
RETRY_SECONDS = 10
ADVANCING_SECONDS = 90  # after so long without progress, the backup pod closes the gap with a full backup
KEPT_SECONDS = 3600  # after so long without progress, a scale-down removes this member
DUPLICATE = 45  # pgBackRest's exit code if the archive has other WAL under that name

logger = logging.getLogger(__name__)


def is_pushing(configuration: pgbackrest.Configuration) -> bool:
    """pgBackRest's asynchronous process outlives PostgreSQL. Two uploads of one segment would share a temporary file."""
    commands = (" ".join(process.info["cmdline"] or ()) for process in psutil.process_iter(["cmdline"]))
    return any("archive-push" in command and configuration.path in command for command in commands)


def is_streaming() -> bool:
    with sql.superuser() as cursor:
        return bool(sql.rows(cursor, "SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming'"))


def system_identifier_of(segment: str) -> str:
    with open(segment, "rb") as file:
        return str(int.from_bytes(file.read(32)[24:], sys.byteorder))


class Leftover:
    def __init__(self, data: str) -> None:
        self._data, self._wal = data, os.path.join(data, "pg_wal")
        self._folder = os.path.join(os.path.dirname(data), FOLDER)
        self._configuration = pgbackrest.Configuration("archive")  # archiver.py writes it
        self._advanced_at = time.monotonic()
        self._next_attempt = 0.0

    def _segments(self) -> list[str]:
        return sorted(glob.glob(os.path.join(glob.escape(self._folder), "?" * 24)))

    def _discard_foreign(self) -> None:
        """After a major upgrade or a restore, the volume has another database, whose archive would refuse them."""
        own = data_directory.system_identifier(self._data)
        for path in self._segments()[:1]:
            if own and system_identifier_of(path) != own:
                shutil.rmtree(self._folder)

    def tags(self) -> contract.Tags:
        idle = time.monotonic() - self._advanced_at if self._segments() else math.inf
        return contract.Tags(completes_archive=idle < ADVANCING_SECONDS or None, unarchived_wal=idle < KEPT_SECONDS or None)

    def set_aside(self, server: Any) -> None:
        """Before a primary that has shut down cleanly starts as a standby. That start reads no segment before its last checkpoint."""
        markers = backlog.measure(self._data).markers
        if not markers or not os.path.exists(os.path.join(self._data, "standby.signal")):
            return
        control = server.controldata()
        if control.get("Database cluster state") != "shut down":
            return
        self._discard_foreign()
        os.makedirs(self._folder, exist_ok=True)
        for marker in markers:
            name = os.path.basename(marker).removesuffix(".ready")
            if name[8:] < control["Latest checkpoint's REDO WAL file"][8:]:
                with contextlib.suppress(FileNotFoundError):
                    os.rename(os.path.join(self._wal, name), os.path.join(self._folder, name))
                os.remove(marker)
        data_directory.sync(self._folder)
        self._advanced_at = time.monotonic()
        logger.info("%d WAL segments are not archived yet, and will be sent in the background", len(self._segments()))

    def put_back(self) -> None:
        """For a member that is the primary again, whose archiver sends them, and for pg_rewind, which may have to read them."""
        self._discard_foreign()
        for path in self._segments():
            name = os.path.basename(path)
            os.rename(path, os.path.join(self._wal, name))
            data_directory.create_marker(os.path.join(self._wal, "archive_status", name + ".ready"))

    def _push(self, path: str) -> None:
        try:
            self._configuration.run("archive-push", "--no-archive-async", path, timeout=120)
        except pgbackrest.Problem as problem:
            if problem.code != DUPLICATE:
                raise
            logger.error("discarding the WAL segment %s: %s", os.path.basename(path), problem)
        os.remove(path)
        self._advanced_at = time.monotonic()

    def follow(self, ha: Any, settings: contract.MemberSettings) -> None:
        """Sends a few segments. A standby does so once it streams, because it then needs no rewind."""
        server = ha.state_handler
        if not self._segments() or server.state != "running" or time.monotonic() < self._next_attempt:
            return
        if not settings.archive:
            shutil.rmtree(self._folder)
        elif server.role == "primary":
            self.put_back()
        elif is_streaming() and not is_pushing(self._configuration):
            self._discard_foreign()
            try:
                with concurrent.futures.ThreadPoolExecutor(pgbackrest.PROCESSES) as pool:
                    list(pool.map(self._push, self._segments()[:8 * pgbackrest.PROCESSES]))
            except pgbackrest.Problem as problem:
                logger.warning("cannot archive the WAL from this member's time as the primary: %s", problem)
                self._next_attempt = time.monotonic() + RETRY_SECONDS

    def install(self, postgresql_class: Any, rewind_class: Any) -> None:
        """Both are Patroni's classes."""
        crash = threading.local()

        def set_aside_and_start(start: Method, server: Any, *arguments: Any, **options: Any) -> Any:
            try:
                if not global_config.is_standby_cluster:  # the other region may still have to stream them
                    self.set_aside(server)
            except OSError:
                logger.exception("cannot keep the WAL that is not archived")
            return start(server, *arguments, **options)

        def recover(ensure_clean_shutdown: Method, rewind: Any) -> Any:
            """Patroni would first archive the whole backlog, although this member may be the only one that can become the primary."""
            crash.keeps_backlog = not global_config.is_standby_cluster
            try:
                return ensure_clean_shutdown(rewind)
            finally:
                crash.keeps_backlog = False

        def put_back_and_archive(archive: Method, rewind: Any) -> None:
            if not getattr(crash, "keeps_backlog", False):
                self.put_back()
                archive(rewind)

        def clear_markers(clear_all: Method, rewind: Any) -> None:
            """Without its `.done` marker, a segment outlasts the recovery's checkpoint, so that pg_rewind can read it."""
            if not getattr(crash, "keeps_backlog", False):
                clear_all(rewind)
                return
            for marker in glob.glob(os.path.join(glob.escape(self._wal), "archive_status", "*.done")):
                os.remove(marker)

        patch(postgresql_class, "start", set_aside_and_start)
        patch(rewind_class, "_archive_ready_wals", put_back_and_archive)
        patch(rewind_class, "cleanup_archive_status", clear_markers)
        patch(rewind_class, "ensure_clean_shutdown", recover)
