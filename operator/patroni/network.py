"""Helpers that choose and resolve network addresses, and test whether a server can be reached."""
import contextlib
import socket
import time

from . import paths

LONGEST_WAIT_SECONDS = 30


def listen_address() -> str:
    """Returns the address to listen on. The default is "::", which accepts IPv4 too, or "0.0.0.0" if the kernel lacks IPv6."""
    return paths.LISTEN or ("::" if socket.has_dualstack_ipv6() else "0.0.0.0")


def addresses_of(host: str) -> list[str]:
    return list(dict.fromkeys(str(one[4][0]) for one in socket.getaddrinfo(host, None, type=socket.SOCK_STREAM)))


def is_in_cluster(host: str) -> bool:
    return ".svc." in host + "." or not {".", ":"} & set(host)


def await_server(host: str, port: int) -> bool:
    """Waits until the server accepts a connection, because some network plugins (as in k3s) block a new pod for seconds before they apply
    the NetworkPolicy that allows it. Returns False on timeout, so that the caller's own request can report the error."""
    deadline = time.monotonic() + LONGEST_WAIT_SECONDS
    while time.monotonic() < deadline:
        with contextlib.suppress(OSError), socket.create_connection((host, port), timeout=2):
            return True
        time.sleep(0.3)
    return False


def postgres_answers(host: str, port: int, seconds: float) -> bool:
    """Whether PostgreSQL still handles new connections. The test connects, sends nothing, and waits for the server to close the connection.
    This needs no connection slot or lock, and is not logged."""
    with contextlib.suppress(OSError), socket.create_connection((host, port), timeout=seconds) as connection:
        connection.shutdown(socket.SHUT_WR)
        connection.recv(1)
        return True
    return False
