"""Lengthens the replication timeouts while a standby's WAL replay is behind, so that a few seconds of lost packets do not disconnect it.

A disconnected standby reconnects only after it has replayed all the WAL that it has. With `durability: Synchronous` and no other standby
that is up to date, commits would wait for that whole replay."""
import logging
import time
from collections.abc import Callable
from typing import Any

import patroni.global_config as global_config

from .patching import Method, patch
from .primary_health import PATIENT_SENDER_SECONDS, SENDER_TIMEOUT_SECONDS

PARAMETERS = ("wal_sender_timeout", "wal_receiver_timeout")
USUAL, PATIENT = f"{SENDER_TIMEOUT_SECONDS}s", f"{PATIENT_SENDER_SECONDS}s"
PATIENT_KEPT_SECONDS = 30  # how long the longer timeouts stay after a lag, so that a recurring lag causes few reloads

logger = logging.getLogger(__name__)


def set_timeouts(server: Any, is_patient: bool) -> None:
    """Sets the replication timeouts in postgresql.conf and reloads. A timeout with a non-default configured value is left alone."""
    running, configured = server.config._server_parameters, server.config.get("parameters", {})
    wanted = {name: PATIENT if is_patient else USUAL for name in PARAMETERS if configured.get(name) == USUAL}
    if any(running.get(name) != value for name, value in wanted.items()):
        logger.info("replay is %s: setting %s", "behind" if is_patient else "current", wanted)
        running.update(wanted)
        server.config.write_postgresql_conf()
        server.reload()


def install(ha_class: Any, replay_is_behind: Callable[[], bool]) -> None:
    """Patches Patroni's main loop to adjust the timeouts, because only that thread may write PostgreSQL's configuration."""
    patient_until = 0.0

    def run_cycle_and_follow(run_cycle: Method, ha: Any) -> Any:
        nonlocal patient_until
        outcome, now = run_cycle(ha), time.monotonic()
        if replay_is_behind() and global_config.is_synchronous_mode_strict:
            patient_until = now + PATIENT_KEPT_SECONDS
        if patient_until and ha.state_handler.state == "running" and not ha._async_executor.busy:
            try:
                set_timeouts(ha.state_handler, now < patient_until)
                patient_until = patient_until if now < patient_until else 0.0
            except OSError as error:
                logger.warning("cannot change the timeouts of replication: %s", error)
        return outcome

    patch(ha_class, "run_cycle", run_cycle_and_follow)
