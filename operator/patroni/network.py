"""Whether a server can be reached."""
import contextlib
import socket
import time

LONGEST_WAIT_SECONDS = 30


def await_server(host: str, port: int) -> None:
    """Some network plugins, such as that of k3s, admit a new pod to a NetworkPolicy only seconds after it has started.
    Returns in any case, so that the real request reports what is wrong."""
    deadline = time.monotonic() + LONGEST_WAIT_SECONDS
    while time.monotonic() < deadline:
        with contextlib.suppress(OSError), socket.create_connection((host, port), timeout=2):
            return
        time.sleep(0.3)


def postgres_answers(host: str, port: int, seconds: float) -> bool:
    """Whether the server starts a process for a new connection. That needs no slot and no lock, and is not logged."""
    with contextlib.suppress(OSError), socket.create_connection((host, port), timeout=seconds) as connection:
        connection.shutdown(socket.SHUT_WR)
        connection.recv(1)
        return True
    return False
