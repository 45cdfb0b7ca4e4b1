"""Takes the leader lock from a primary that cannot be stopped in order. To the other members this is a crash, after which Patroni
promotes only the standby that has every acknowledged commit."""
import contextlib
import json
import logging
import time
from typing import Any

import psutil
from patroni.postgresql.misc import PostgresqlRole, PostgresqlState

from . import contract
from .patching import Method

# An annotation on the Endpoints of Patroni's configuration, so that the limit holds for all members and outlasts their restarts.
RECORD = "scalableapp.dev/stepped-down"
AT_MOST_EVERY_SECONDS = 600
SUCCESSOR_SECONDS = 20  # if no standby has taken over by then, this member recovers and may lead again

logger = logging.getLogger(__name__)


def recent(store: Any) -> contract.SteppedDownTag | None:
    """The last automatic step-down, while it rules out another one. Reads only Patroni's cache."""
    try:
        last = contract.parse(contract.SteppedDownTag, json.loads(store._kinds.get(store.config_path).metadata.annotations[RECORD]))
        return last if abs(time.time() - last.at) < AT_MOST_EVERY_SECONDS else None
    except (AttributeError, KeyError, TypeError, ValueError):
        return None


def record(store: Any, member: str, reason: str) -> bool:
    text = json.dumps(contract.encode(contract.SteppedDownTag(member, reason, int(time.time()))))
    return bool(store.patch_or_create_config({RECORD: text}, patch=True))


def kill(postmaster: Any) -> None:
    """Kills the server without waiting. A process that hangs on a disk cannot exit, but with SIGKILL pending it answers no client."""
    with contextlib.suppress(psutil.NoSuchProcess):
        postmaster.suspend()  # so that it starts no further process
        for process in (*postmaster.children(recursive=True), postmaster):
            with contextlib.suppress(psutil.NoSuchProcess):
                process.kill()


class StepDown:
    def __init__(self) -> None:
        self._until = 0.0

    def is_running(self) -> bool:
        return time.monotonic() < self._until

    def begin(self, ha: Any) -> None:
        """Kills the server. Patroni's loop then releases the lock or, if that loop hangs on the disk too, the lock expires."""
        if postmaster := ha.state_handler.is_running():
            kill(postmaster)
        self._until = time.monotonic() + SUCCESSOR_SECONDS
        ha.wakeup()

    def run_cycle(self, run_cycle: Method, ha: Any) -> Any:
        """Replaces Patroni's cycle during a step-down. That cycle would read the disk first, and keep the lock if it reaches no standby."""
        if not self.is_running():
            return run_cycle(ha)
        try:
            with ha._async_executor:
                ha.load_cluster_from_dcs()
                if ha.state_handler.role == PostgresqlRole.PRIMARY:
                    ha.state_handler.set_state(PostgresqlState.STOPPED)
                    ha.state_handler.set_role(PostgresqlRole.DEMOTED)
                if ha.has_lock(False):
                    ha.release_leader_key_voluntarily()
                elif not ha.cluster.is_unlocked():
                    self._until = 0.0
        except Exception:
            logger.exception("could not release the leader lock")
        return "stepped down, and waiting for a standby to take over"
