"""Keeps a new primary of cluster 0 out of the write Service until its key sequences are correct (keys.py). The mover's check alone
would be too late after a failover, because the first keys that clients take are the ones that were issued before."""
import concurrent.futures
import contextlib
import logging
import threading
import time
from collections.abc import Callable
from typing import Any

import psycopg2

from .. import contract, sql
from ..mover import access
from ..patching import Method, after_start, patch
from . import APPLICATION, keys
from .clusters import Cluster

SEARCH_SECONDS = 3
CLOSED_SECONDS = 10  # the longest time that the gate stays closed after the promotion
POLL_SECONDS = 0.05

logger = logging.getLogger(__name__)


def search(number: int, host: str, wanted: list[keys.Key]) -> list[tuple[keys.Key, int]]:
    with access.server(host).connect() as cursor:
        return keys.newest_in_cluster(Cluster(number, host, cursor), wanted)


def correct_sequences(settings: contract.Sharding) -> None:
    with access.local(APPLICATION, APPLICATION).connect() as app:
        wanted = keys.of_app(app, settings.tables)
        if not wanted:
            return
        pool = concurrent.futures.ThreadPoolExecutor(len(settings.hosts))
        searches = [pool.submit(search, int(number), hosts.write, wanted) for number, hosts in settings.hosts.items() if number != "0"]
        pool.shutdown(wait=False)
        answers = [one.result() for one in concurrent.futures.wait(searches, SEARCH_SECONDS).done if one.exception() is None]
        keys.advance_past(app, [found for answer in answers for found in answer])
        if len(answers) < len(searches):
            keys.skip_unchecked(app, wanted)


def is_promoted(server: Any) -> bool:
    """Whether the promotion has ended. It asks PostgreSQL, because Patroni notices that up to a second late."""
    if server.role == "promoted":
        with contextlib.suppress(psycopg2.Error), sql.superuser() as cursor:
            return not sql.rows(cursor, "SELECT pg_is_in_recovery()")[0][0]
    return bool(server.role == "primary" and server.state == "running")


class Gate:
    def __init__(self, ha: Any, settings_of: Callable[[Any], contract.MemberSettings]) -> None:
        self._ha, self._settings_of = ha, settings_of
        self.is_closed = False

    def _settings(self) -> contract.Sharding | None:
        """Returns the sharding settings, or None if no other cluster can have keys from this one."""
        try:
            settings = self._settings_of(self._ha).sharding
        except Exception:  # unreadable settings must not prevent a failover
            logger.exception("cannot read the settings of the shards")
            return None
        return settings if settings and settings.tables.sharded and len(settings.hosts) > 1 else None

    def close(self) -> None:
        """Closes the gate. It stays closed if the member loses the election, and opens after its next promotion."""
        if not self.is_closed and self._settings() and not self._ha.is_standby_cluster() and not is_promoted(self._ha.state_handler):
            self.is_closed = True
            threading.Thread(target=self._open_after_promotion, name="keys", daemon=True).start()

    def _open_after_promotion(self) -> None:
        pool = concurrent.futures.ThreadPoolExecutor(1)
        try:
            while not is_promoted(self._ha.state_handler):
                if self._ha.is_standby_cluster():  # a standby leader serves reads, and failover.py repairs its keys
                    return
                time.sleep(POLL_SECONDS)
            if settings := self._settings():
                pool.submit(correct_sequences, settings).result(CLOSED_SECONDS)
        except Exception:
            logger.exception("admitting clients before the key sequences are checked: the mover checks them next")
        finally:
            self.is_closed = False
            self._ha.wakeup()
            pool.shutdown(wait=False)


def install(ha_class: Any, store_class: Any, settings_of: Callable[[Any], contract.MemberSettings]) -> None:
    """Patches Patroni's Ha and Kubernetes classes. Each renewal of the lock also writes the Service's address."""
    gate: Gate | None = None

    def create(ha: Any) -> None:
        nonlocal gate
        gate = Gate(ha, settings_of)

    def close_and_acquire(acquire: Method, store: Any) -> Any:
        if gate:
            gate.close()
        return acquire(store)

    def addresses_if_open(set_addresses: Method, store: Any, endpoints: dict[str, Any], addresses: list[str]) -> None:
        set_addresses(store, endpoints, [] if gate and gate.is_closed else addresses)

    after_start(ha_class, create)
    patch(store_class, "attempt_to_acquire_leader", close_and_acquire)
    patch(store_class, "_map_subsets", addresses_if_open)
