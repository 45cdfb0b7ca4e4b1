"""Deadlines for Patroni's waits on the backup repository and on other members. Writes may be stopped during each of them: the server
is the primary, or the only standby that can acknowledge commits."""
import contextlib
import logging
import threading
import time
from collections.abc import Callable, Iterator
from typing import Any

import psutil

from .patching import Method, patch

ARCHIVER_SECONDS = 5  # after a clean shutdown
SEGMENT_SECONDS, BACKLOG_SECONDS = 10, 60  # for archiving before a rewind or a crash recovery
POLL_SECONDS = 0.25
# A source that is cut off is noticed after 20 s. A copy that makes progress may take any time.
TO_SOURCE = {"keepalives_idle": 5, "keepalives_interval": 5, "keepalives_count": 3, "tcp_user_timeout": 20000}
CONNECT_SECONDS = 10

logger = logging.getLogger(__name__)


def only_archives(server: Any, postmaster: Any) -> bool:
    """WAL senders outlive the shutdown checkpoint until their standbys have it, and must not be interrupted."""
    try:
        titles = [" ".join(child.cmdline()) for child in postmaster.children()]
    except psutil.Error:
        return False
    return not any(" walsender " in title for title in titles) and server.controldata().get("Database cluster state") == "shut down"


@contextlib.contextmanager
def archiver_limited(server: Any, stops_writes: Callable[[], bool]) -> Iterator[None]:
    """PostgreSQL exits only after its archiver, which retries for minutes. The remaining segments stay marked as ready."""
    postmaster, done = server.is_running(), threading.Event()

    def watch() -> None:
        while not done.wait(POLL_SECONDS) and postmaster.is_running():
            if only_archives(server, postmaster):
                if not done.wait(ARCHIVER_SECONDS) and postmaster.is_running() and stops_writes():
                    logger.warning("the last WAL was not archived within %s s of the shutdown: stopping the archiver", ARCHIVER_SECONDS)
                    postmaster.signal_stop("immediate")
                return

    if postmaster:
        threading.Thread(target=watch, name="shutdown", daemon=True).start()
    try:
        yield
    finally:
        done.set()


def limit_shutdown(ha_class: Any, postgresql_class: Any, rewind_class: Any) -> None:
    """A terminating pod is left to its grace period, because it may never get another chance to archive."""
    def demote(previous: Method, ha: Any, mode: str) -> Any:
        with archiver_limited(ha.state_handler, ha.is_leader):
            return previous(ha, mode)

    def restart(previous: Method, server: Any, *arguments: Any, **options: Any) -> Any:
        with archiver_limited(server, lambda: True):
            return previous(server, *arguments, **options)

    patch(ha_class, "demote", demote)
    patch(postgresql_class, "restart", restart)
    # The other region streams the shutdown checkpoint, and never reads this archive.
    patch(rewind_class, "archive_shutdown_checkpoint_wal", lambda *_: None)


def limit_backlog(rewind_class: Any, subprocess_class: Any) -> None:
    """Patroni runs archive_command for every waiting segment, even if each attempt takes a minute to fail."""
    archiving = threading.local()

    def archive(previous: Method, rewind: Any) -> None:
        archiving.deadline = time.monotonic() + BACKLOG_SECONDS
        try:
            previous(rewind)
        finally:
            del archiving.deadline

    def call(previous: Method, runner: Any, *arguments: Any, **options: Any) -> Any:
        if not hasattr(archiving, "deadline"):
            return previous(runner, *arguments, **options)
        started = time.monotonic()
        if started >= archiving.deadline:
            return None  # Patroni logs the segment as not archived
        timer = threading.Timer(min(SEGMENT_SECONDS, archiving.deadline - started), runner._kill_process)
        timer.start()
        try:
            return previous(runner, *arguments, **options)
        finally:
            timer.cancel()
            if time.monotonic() - started >= SEGMENT_SECONDS:
                archiving.deadline = started

    patch(rewind_class, "_archive_ready_wals", archive)
    patch(subprocess_class, "call", call)


def limit_silence(rewind_class: Any, config_class: Any) -> None:
    def with_keepalives(format_dsn: Method, config: Any, values: dict[str, Any]) -> str:
        """Patroni blanks the password only for command lines: those of pg_rewind and pg_basebackup."""
        more = {**TO_SOURCE, "connect_timeout": CONNECT_SECONDS} if values.get("password", "") is None else {}
        return " ".join([format_dsn(config, values), *(f"{name}={value}" for name, value in more.items())])

    patch(config_class, "format_dsn", with_keepalives)
    patch(rewind_class, "_conn_kwargs", lambda previous, *arguments: {**previous(*arguments), **TO_SOURCE})
