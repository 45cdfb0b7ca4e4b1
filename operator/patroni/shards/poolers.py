"""The requests that a shard move sends to the poolers (operator/patroni/pooler/moves.py)."""
import concurrent.futures
import contextlib
from collections.abc import Callable, Iterator
from typing import Any

from .. import http_api
from ..mover import Problem

Finder = Callable[[], dict[str, bool]]  # the poolers' addresses, each with whether it is ready


def ask_all(hosts: list[str], path: str, body: dict[str, Any]) -> dict[str, Any]:
    """Sends a request to every pooler and returns the responses by host, without the poolers that did not answer."""
    def ask(host: str) -> Any:
        try:
            return http_api.call(host, path, body, timeout=4)
        except OSError:
            return None

    with concurrent.futures.ThreadPoolExecutor(max(len(hosts), 1)) as pool:
        return {host: answer for host, answer in zip(hosts, pool.map(ask, hosts), strict=True) if answer is not None}


def refresh(find: Finder, routing: str, names: int) -> list[str]:
    """Makes the poolers reread their routes, and returns the hosts that answer. `routing` is the ID of the expected routes, and `names` is
    the expected number of databases. Raises Problem if a ready pooler does not answer, has other routes, or knows fewer databases."""
    try:
        poolers = find()
    except OSError as error:
        raise Problem(f"cannot list the poolers: {error}") from None
    answers = ask_all(list(poolers), "/routes", {})
    if not answers:
        raise Problem("no pooler answers yet")
    for host, is_ready in poolers.items():
        if is_ready and (host not in answers or answers[host]["id"] != routing or answers[host]["names"] < names):
            raise Problem(f"the pooler at {host} does not answer, or cannot reach every cluster: delete its pod if that lasts")
    return list(answers)


@contextlib.contextmanager
def paused(hosts: list[str], name: str, clusters: list[int]) -> Iterator[None]:
    """Makes the poolers hold back the clients of the shard `name` during the `with` block, so that a move causes them no errors. The pause
    is not needed to protect writes, because the caller also closes the shard's old database to clients."""
    try:
        answers = ask_all(hosts, "/moves/pause", {"name": name})
        if len(answers) < len(hosts):
            raise Problem("a pooler did not answer the request to pause")
        if not all(answer["drained"] for answer in answers.values()):
            raise Problem(f"a long transaction in {name} blocks the pause: the move goes on when it has ended")
        yield
    finally:
        ask_all(hosts, "/moves/resume", {"name": name, "clusters": clusters})
