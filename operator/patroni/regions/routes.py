"""The health checks that tell the load balancers whether this region takes reads and writes. If not, the load balancers forward requests to
the other region. A sharded database has several PostgreSQL clusters: only cluster 0 is checked, and it answers for all."""
from collections.abc import Callable
from typing import Any

from ..patching import add_route
from . import state
from .member import Member
from .state import Mode, Sibling


def clusters_of(member: Member, patroni: Any) -> list[Sibling]:
    """Returns the state of each cluster in this region, beginning with this member's own."""
    config, view = patroni.config.dynamic_configuration, member.view
    own = Sibling(state.claim_in(config), state.mode_in(config), has_data=patroni.postgresql.role != "uninitialized")
    return [own, *(view.siblings.values() if view else ())]


def writes(clusters: list[Sibling]) -> bool:
    """Whether all clusters accept writes. A cluster without data does not count, because it is being added and has no shard yet."""
    return clusters[0].has_data and all(one.mode is Mode.WRITES for one in clusters if one.has_data)


def reads(clusters: list[Sibling]) -> bool:
    return writes(clusters) or all(one.has_data and one.mode is not Mode.DETACHED and not (one.claim and one.claim.stale)
                                   for one in clusters)


def serve(api_class: Any, member: Member) -> None:
    def route(name: str, holds: Callable[[list[Sibling]], bool]) -> None:
        def answer(request: Any) -> None:
            request._write_status_code_only(200 if holds(clusters_of(member, request.server.patroni)) else 503)

        add_route(api_class, "do_GET_" + name, answer)

    route("writes", lambda clusters: not member.refusal and writes(clusters))
    route("reads", lambda clusters: not member.refusal and reads(clusters))
    route("fenced", lambda clusters: member.tag.state == "Fenced" or any(one.claim and one.claim.stale == "Fenced" for one in clusters))
    route("alone", lambda _: member.tag.peer_writes is False)  # the other region takes no writes; only the leader knows that
    route("flushing", lambda _: member.flush.holds())
    route("testing", lambda _: "?" in (member.tag.peer_releases or ""))
