"""Addresses, and whether a server can be reached."""
import contextlib
import socket
import time

from . import paths

LONGEST_WAIT_SECONDS = 30


def listen_address() -> str:
    """Returns the address to listen on. A socket on :: also accepts IPv4, but a kernel may lack IPv6."""
    return paths.LISTEN or ("::" if socket.has_dualstack_ipv6() else "0.0.0.0")


def addresses_of(host: str) -> list[str]:
    return list(dict.fromkeys(str(one[4][0]) for one in socket.getaddrinfo(host, None, type=socket.SOCK_STREAM)))


def is_in_cluster(host: str) -> bool:
    return ".svc." in host + "." or not {".", ":"} & set(host)


def await_server(host: str, port: int) -> bool:
    """Waits until the server accepts a connection, because some network plugins (as in k3s) admit a new pod to a NetworkPolicy only after
    seconds. Raises nothing, so that the real request can report what is wrong."""
    deadline = time.monotonic() + LONGEST_WAIT_SECONDS
    while time.monotonic() < deadline:
        with contextlib.suppress(OSError), socket.create_connection((host, port), timeout=2):
            return True
        time.sleep(0.3)
    return False


def postgres_answers(host: str, port: int, seconds: float) -> bool:
    """Whether the server starts a process for a new connection. That needs no slot and no lock, and is not logged."""
    with contextlib.suppress(OSError), socket.create_connection((host, port), timeout=seconds) as connection:
        connection.shutdown(socket.SHUT_WR)
        connection.recv(1)
        return True
    return False
