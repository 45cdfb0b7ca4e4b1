"""Runs in a database pod, and pauses the PgBouncer pods before PostgreSQL's planned stop. A standby pauses only the read-only pools."""
import concurrent.futures
import contextlib
import logging
import secrets
import threading
import urllib.parse
from collections.abc import Callable, Iterator
from typing import Any

from .. import api_server, contract, http_api
from ..patching import Method, add_route, patch
from . import pause

logger = logging.getLogger(__name__)


def is_ready(pod: dict[str, Any]) -> bool:
    return any((condition["type"], condition["status"]) == ("Ready", "True") for condition in pod["status"].get("conditions", ()))


def addresses(namespace: str, selector: str) -> dict[str, bool]:
    """Returns whether each pooler is ready, by IP address. It asks the API server, because DNS may lack a new pod. Terminating pods are
    left out, because their address may already belong to another pod, which must not get the password sent to poolers."""
    pods = api_server.call(f"namespaces/{namespace}/pods?labelSelector={urllib.parse.quote(selector)}", timeout=3)["items"]
    return {pod["status"]["podIP"]: is_ready(pod) for pod in pods
            if pod["status"].get("phase") == "Running" and "podIP" in pod["status"] and "deletionTimestamp" not in pod["metadata"]}


def tell_all(hosts: list[str], path: str, change: dict[str, Any]) -> None:
    def tell(host: str) -> None:
        try:
            if http_api.call(host, path, change, timeout=pause.DRAIN_SECONDS + 2).get("drained") is False:
                logger.warning("the pooler %s still has open transactions, which will fail", host)
        except OSError as error:
            logger.warning("POST %s to the pooler %s: %s", path, host, error)

    with concurrent.futures.ThreadPoolExecutor(max(len(hosts), 1)) as pool:
        list(pool.map(tell, hosts))


@contextlib.contextmanager
def paused(namespace: str, selector: str, cluster: int, reads_only: bool = False) -> Iterator[None]:
    """Pauses the poolers during the `with` block. The block runs even if a pooler cannot be paused."""
    try:
        hosts = list(addresses(namespace, selector))
    except OSError as error:
        logger.warning("cannot find the poolers: %s", error)
        hosts = []
    change = {"cluster": cluster, "change": secrets.token_hex(8), "readsOnly": reads_only}
    tell_all(hosts, "/pause", change)
    try:
        yield
    finally:
        tell_all(hosts, "/resume", change)


def install(ha_class: Any, postgresql_class: Any, api_class: Any, namespace: str,
            settings_of: Callable[[Any], contract.MemberSettings]) -> None:
    """Pauses the poolers around planned stops. The pause begins after Patroni's checks, just before it signals the server."""
    planned = threading.local()

    def pause_of(ha: Any) -> Any:
        settings = settings_of(ha)
        if not settings.poolers:
            return contextlib.nullcontext()
        return paused(namespace, settings.poolers, settings.cluster or 0, reads_only=not ha.is_leader())

    def with_pause(applies: Callable[[Any, Any], Any]) -> Method:
        def run(change: Method, ha: Any, how: Any, **options: Any) -> Any:
            with contextlib.ExitStack() as stack:
                stack.callback(vars(planned).clear)
                planned.pause = lambda: applies(ha, how) and stack.enter_context(pause_of(ha))
                return change(ha, how, **options)
        return run

    def pause_before_stop(before_stop: Method, server: Any) -> None:
        if begin := vars(planned).pop("pause", None):
            begin()
        before_stop(server)

    def reconnect(request: Any) -> None:
        """Handles POST /reconnect, which a standby sends to its own Patroni before it stops (leave.py). It pauses the poolers for a moment,
        which makes them close their connections to this standby."""
        if request.server.check_access(request):
            with pause_of(request.server.patroni.ha):
                request.write_response(200, "done")

    patch(ha_class, "demote", with_pause(lambda ha, mode: mode == "graceful" and ha.cluster.sync.voters))
    patch(ha_class, "restart", with_pause(lambda ha, _: ha.state_handler.pending_restart_reason))
    patch(postgresql_class, "_before_stop", pause_before_stop)
    add_route(api_class, "do_POST_reconnect", reconnect)
