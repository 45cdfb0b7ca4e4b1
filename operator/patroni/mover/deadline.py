"""A client-side timeout for the statements that run while a database is closed to clients during a move. statement_timeout is not enough,
because a frozen server cannot enforce it, and TCP keepalives still get answers from its kernel."""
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
    """Disconnects `cursors` if the `with` block takes longer than `seconds`. The server may still run a statement that was already sent. So
    keep the commit that completes a database move out of the block: it could succeed although the block reports a timeout."""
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
