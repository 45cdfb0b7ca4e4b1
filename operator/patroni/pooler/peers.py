"""Finds the other pooler pods. A client cancels a query through a new connection, which the Service may send to any pod. The cancel key
contains the ID of the right PgBouncer, so the receiving one can forward the request."""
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
    """Returns this pod's address in the headless Service. A dual-stack pod has two addresses, and the first in /etc/hosts is used."""
    if not paths.LISTEN:
        with contextlib.suppress(OSError), open(HOSTS_FILE, encoding="utf-8") as hosts:
            for words in map(str.split, hosts):
                if socket.gethostname() in words[1:]:
                    return words[0]
    return paths.LISTEN


def id_of(address: str) -> int:
    """Hashes an address to a PgBouncer peer ID, because a Deployment's pods have no ordinals. Two pods get the same ID with a chance of 1
    in 16,383, and some of their cancel requests are then lost."""
    return zlib.crc32(address.encode()) % HIGHEST_ID + 1


def find(host: str) -> list[str]:
    """Returns the addresses of the other poolers behind the headless Service `host`."""
    by_id = {id_of(address): address for address in sorted(network.addresses_of(host))}
    by_id.pop(id_of(own_address()), None)
    return list(by_id.values())


def follow(host: str, on_answer: Callable[[list[str]], None]) -> None:
    while True:
        with contextlib.suppress(OSError, ValueError):  # if DNS fails, the previous list of poolers stays in use
            on_answer(find(host))
        time.sleep(POLL_SECONDS)
