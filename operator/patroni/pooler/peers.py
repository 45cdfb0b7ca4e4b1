"""The other pooler pods. A client cancels a query by a new connection, which the Service may give to any pod. The key of each
connection has the ID of its PgBouncer, so the others can pass the request on."""
import contextlib
import functools
import socket
import time
import zlib
from collections.abc import Callable

from .. import network, paths

HIGHEST_ID = 16383
POLL_SECONDS = 5
HOSTS_FILE = "/etc/hosts"


@functools.cache
def own_address() -> str:
    """Returns this pod's address in the headless Service. A dual-stack pod has two, and the kubelet lists that one first."""
    if not paths.LISTEN:
        with contextlib.suppress(OSError), open(HOSTS_FILE, encoding="utf-8") as hosts:
            for words in map(str.split, hosts):
                if socket.gethostname() in words[1:]:
                    return words[0]
    return paths.LISTEN


def id_of(address: str) -> int:
    """Derives a peer ID from an address, as pods have no numbers. One pair in 16,383 collides, and loses some cancellations."""
    return zlib.crc32(address.encode()) % HIGHEST_ID + 1


def find(host: str) -> list[str]:
    """Returns the addresses of the other poolers behind the headless Service `host`."""
    by_id = {id_of(address): address for address in sorted(network.addresses_of(host))}
    by_id.pop(id_of(own_address()), None)
    return list(by_id.values())


def follow(host: str, on_answer: Callable[[list[str]], None]) -> None:
    while True:
        with contextlib.suppress(OSError, ValueError):  # the last answer stays in force
            on_answer(find(host))
        time.sleep(POLL_SECONDS)
