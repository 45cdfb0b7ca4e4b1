"""Looks up the names of database servers on a thread of its own, and keeps the last addresses while DNS does not answer.

An asynchronous psycopg2.connect holds Python's global lock while libpq resolves a name, which stops every thread of the process,
including its health endpoints. Pass the arguments of such a connection through `resolved`."""
import dataclasses
import ipaddress
import socket
import threading
import time
from collections.abc import Mapping
from typing import Any

import psycopg2

from . import network

FRESH_SECONDS = 1
REFRESH_WAIT_SECONDS = 0.2  # how long to wait for a lookup before the last addresses are used


@dataclasses.dataclass
class Lookup:
    addresses: list[str]
    started: float
    done: threading.Event = dataclasses.field(default_factory=threading.Event)

    def run(self, host: str) -> None:
        try:
            self.addresses = network.addresses_of(host)
        except (OSError, UnicodeError) as error:
            if isinstance(error, socket.gaierror) and error.errno == socket.EAI_NONAME:
                self.addresses = []  # the name no longer exists, and its old address may go to another server
        finally:
            self.done.set()


_lock = threading.Lock()
_lookups: dict[str, Lookup] = {}


def addresses(host: str, seconds: float) -> list[str]:
    """Returns the host's addresses, or an empty list if none is known within `seconds`. At most one lookup of a name runs at once."""
    with _lock:
        lookup, now = _lookups.get(host), time.monotonic()
        if lookup is None or (lookup.done.is_set() and (not lookup.addresses or now - lookup.started >= FRESH_SECONDS)):
            lookup = _lookups[host] = Lookup(lookup.addresses if lookup else [], now)
            threading.Thread(target=lookup.run, args=(host,), name="resolver", daemon=True).start()
    lookup.done.wait(min(seconds, lookup.started + REFRESH_WAIT_SECONDS - now) if lookup.addresses else seconds)
    return lookup.addresses


def is_name(host: str) -> bool:
    try:
        ipaddress.ip_address(host)
    except ValueError:
        return bool(host) and not host.startswith("/")
    return False


def resolved(arguments: Mapping[str, Any], seconds: float) -> dict[str, Any]:
    """Returns the arguments for psycopg2.connect with `hostaddr` added. Raises psycopg2.OperationalError if the host has no address."""
    host = arguments.get("host") or ""
    if not is_name(host) or "hostaddr" in arguments:
        return dict(arguments)
    found = addresses(host, seconds)
    if not found:
        raise psycopg2.OperationalError(f'could not translate host name "{host}" to address')
    # libpq tries the addresses in turn, and needs a host name for each to verify the certificate.
    return {**arguments, "host": ",".join([host] * len(found)), "hostaddr": ",".join(found)}
