"""Keeps a planned stop of an asynchronous primary from losing commits. Patroni promotes only the standbys that its sync key
names, but it accepts some lag, and in a switchover any lag. So a primary that stops cleanly leaves in that key only standbys
that have all of its WAL. If there is none, the cluster waits for this member to return."""
import logging
import threading
from collections.abc import Callable
from typing import Any

from .patching import Method, after_start, patch

FENCE_SECONDS = 5  # for each update of the sync key around a forced stop

logger = logging.getLogger(__name__)


def is_asynchronous(ha: Any) -> bool:
    parameters = ha.patroni.config.dynamic_configuration.get("postgresql", {}).get("parameters", {})
    return bool(ha.is_synchronous_mode() and parameters.get("synchronous_commit") == "local")


def name_successors(ha: Any, cluster: Any, names: list[str]) -> None:
    if cluster.sync.leader_matches(ha.state_handler.name):
        if not ha.dcs.write_sync_state(ha.state_handler.name, names, 0, version=cluster.sync.version):
            logger.error("could not record which standbys may take over")


def keep_complete_successors(ha: Any, last_lsn: int, statuses_of: Callable[[list[Any]], list[Any]]) -> None:
    cluster = ha.dcs.get_cluster()
    others = [member for member in cluster.members if member.name != ha.state_handler.name and member.api_url]
    complete = [status.member.name for status in statuses_of(others) if status.wal_position >= last_lsn]
    if cluster.sync.voters and set(cluster.sync.voters) <= set(complete):
        return
    name_successors(ha, cluster, complete)
    if cluster.failover:  # every member would wait for a candidate that may no longer take over
        ha.dcs.manual_failover("", "", version=cluster.failover.version)
    if others and not complete:
        logger.warning("no standby has all WAL of this primary: none may take over until this member is back")


def within_deadline(step: Callable[[], None]) -> None:
    """Runs a step with a time limit. Whatever blocks Patroni's main thread may block the step too, and PostgreSQL has to stop anyway."""
    def logged() -> None:
        try:
            step()
        except Exception:
            logger.exception("could not record which standbys may take over")

    thread = threading.Thread(target=logged, name="successors", daemon=True)
    thread.start()
    thread.join(FENCE_SECONDS)


def guarded_fence(fence: Method, ha: Any) -> None:
    """If the main thread does not act on SIGTERM in time, Patroni's ShutdownGuard stops PostgreSQL and lets the lock expire."""
    def name_complete_standbys() -> None:
        _, last_lsn = ha.state_handler.latest_checkpoint_locations()  # None unless the stop was clean
        if last_lsn and ha.dcs.get_cluster().sync.leader_matches(ha.state_handler.name):
            # The main thread may have closed the thread pool of fetch_nodes_statuses.
            keep_complete_successors(ha, last_lsn, lambda members: [ha.fetch_node_status(member) for member in members])

    applies = is_asynchronous(ha) and not ha.is_paused()
    if applies:
        within_deadline(lambda: name_successors(ha, ha.dcs.get_cluster(), []))
    fence(ha)
    if applies:
        within_deadline(name_complete_standbys)


def guard(ha_class: Any) -> None:
    """Installs the check. An error in it is logged and does not keep the server from stopping."""
    def guard_release(ha: Any) -> None:
        def guarded_release(release: Method, leader: Any, last_lsn: int | None = None) -> Any:
            try:
                if last_lsn and is_asynchronous(ha):  # Patroni passes a position only after a clean stop
                    keep_complete_successors(ha, last_lsn, ha.fetch_nodes_statuses)
            except Exception:
                logger.exception("could not check the standbys")
            return release(leader, last_lsn)

        patch(ha.dcs, "delete_leader", guarded_release)

    def guarded_shutdown(shutdown: Method, ha: Any) -> None:
        # Nobody renews the leader lock from here on, so it may expire before the standbys are checked.
        try:
            if ha.is_leader() and is_asynchronous(ha):
                name_successors(ha, ha.dcs.get_cluster(), [])
        except Exception:
            logger.exception("could not record that no standby may take over yet")
        shutdown(ha)

    after_start(ha_class, guard_release)
    patch(ha_class, "shutdown", guarded_shutdown)
    patch(ha_class, "shutdown_fence", guarded_fence)
