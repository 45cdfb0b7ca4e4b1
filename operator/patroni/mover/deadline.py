"""A deadline for the statements that run while a database is closed. statement_timeout cannot provide it, because a frozen server
enforces nothing, and its kernel still answers keepalives."""
import contextlib
import os
import socket
import threading
from collections.abc import Iterable, Iterator
from typing import Any

import psycopg2

from . import Problem


class Overdue(Problem):
    """The deadline has passed, and the sessions have been disconnected."""


@contextlib.contextmanager
def within(seconds: float, cursors: Iterable[Any], what: str) -> Iterator[None]:
    """Disconnects the sessions if the block takes longer. A statement that was sent may still run, so the block must not contain the
    commit of a move."""
    expired = threading.Event()
    with contextlib.ExitStack() as stack:
        # The sockets are duplicated, because libpq may close a descriptor, and its number may be used again.
        links = [stack.enter_context(socket.socket(fileno=os.dup(cursor.connection.fileno()))) for cursor in cursors]

        def disconnect() -> None:
            expired.set()
            for link in links:
                with contextlib.suppress(OSError):
                    link.shutdown(socket.SHUT_RDWR)

        timer = threading.Timer(seconds, disconnect)
        timer.start()
        try:
            yield
        except (Problem, psycopg2.Error):
            if not expired.is_set():
                raise
        finally:
            timer.cancel()
            timer.join()
    if expired.is_set():
        raise Overdue(f"{what} did not finish within {seconds} s")
