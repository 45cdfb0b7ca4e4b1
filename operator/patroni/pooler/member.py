"""A member's part: it pauses the poolers before its server stops on purpose. Every planned change comes through Patroni's API, from
the operator or from the preStop hook, so a drain is covered even while the operator is down."""
import concurrent.futures
import contextlib
import logging
import secrets
import threading
import urllib.parse
from collections.abc import Callable, Iterator
from typing import Any

from .. import contract, first_member, http_api
from ..patching import Method, add_route, patch
from . import pause

CHECKPOINT_SECONDS = 5  # a primary whose disk hangs has to be replaced all the same

logger = logging.getLogger(__name__)


def is_ready(pod: dict[str, Any]) -> bool:
    return any((condition["type"], condition["status"]) == ("Ready", "True") for condition in pod["status"].get("conditions", ()))


def addresses(namespace: str, selector: str) -> dict[str, bool]:
    """Each with whether the pod is ready. From the API server, because DNS may lack a pod that has just started. Without
    terminating pods: the requests have a password, and such an address may already belong to another pod."""
    pods = first_member.call(f"namespaces/{namespace}/pods?labelSelector={urllib.parse.quote(selector)}", timeout=3)["items"]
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
def paused(namespace: str, selector: str, cluster: int) -> Iterator[None]:
    """A pooler that cannot be paused does not hold up the change."""
    try:
        hosts = list(addresses(namespace, selector))
    except OSError as error:
        logger.warning("cannot find the poolers: %s", error)
        hosts = []
    change = {"cluster": cluster, "change": secrets.token_hex(8)}
    tell_all(hosts, "/pause", change)
    try:
        yield
    finally:
        tell_all(hosts, "/resume", change)


def checkpoint_ahead(server: Any) -> None:
    """Patroni's own checkpoint falls into the pause, and has little left to write after this one."""
    writer = threading.Thread(target=server.checkpoint, name="checkpoint", daemon=True)
    writer.start()
    writer.join(CHECKPOINT_SECONDS)


def install(api_class: Any, namespace: str, settings_of: Callable[[Any], contract.MemberSettings]) -> None:
    """api_class: Patroni's."""
    changing = threading.Lock()

    def with_pause(applies: Callable[[Any], bool]) -> Callable[[Method, Any], None]:
        def handle(handler: Method, request: Any) -> None:
            ha = request.server.patroni.ha
            selector = settings_of(ha).poolers
            if not selector or not applies(ha):
                handler(request)
            elif request.server.check_access(request):
                # The operator repeats a request that takes long, and the repetition must not resume the poolers.
                if not changing.acquire(blocking=False):
                    request.write_response(409, "another planned change is in progress")
                    return
                try:
                    if ha.is_leader():
                        checkpoint_ahead(ha.state_handler)
                    with paused(namespace, selector, settings_of(ha).cluster or 0):
                        handler(request)
                finally:
                    changing.release()
        return handle

    def has_successor(ha: Any) -> bool:
        return bool(ha.is_leader() and ha.cluster.sync.voters)

    def reconnected(request: Any) -> None:
        request.write_response(200, "done")

    patch(api_class, "do_POST_switchover", with_pause(has_successor))
    patch(api_class, "do_POST_restart", with_pause(lambda ha: bool(ha.state_handler.pending_restart_reason)))
    # A pause closes the poolers' connections, so that a standby which leaves has none.
    add_route(api_class, "do_POST_reconnect", lambda request: with_pause(lambda ha: True)(reconnected, request))
