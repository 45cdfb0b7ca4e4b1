"""Keeps a busy database from constantly updating its Pod objects. Patroni stores a member's WAL positions in a pod annotation, so each
commit would make etcd store the whole pod again. With this patch, a change of only the positions is published once a minute.

Published positions may thus be stale, so no decision may rely on them. "WAL positions" in README.md says where to get current ones."""
import copy
import math
import time
from typing import Any

from .patching import Method, patch

EVERY_SECONDS = 60
POSITIONS = ("xlog_location", "receive_lsn", "replay_lsn")

Data = dict[str, Any]


def positions_in(data: Data) -> Data:
    return {name: data[name] for name in POSITIONS if name in data}


def without_positions(data: Data) -> Data:
    return {name: value for name, value in data.items() if name not in POSITIONS}


def leader_position(cluster: Any) -> int | None:
    """Returns the WAL position that the leader records with each renewal of its leader lock, or None while the leader stops or restarts."""
    published = cluster.leader.member.lsn
    return None if published is None else int(max(published, cluster.status.last_lsn))


class Positions:
    def __init__(self) -> None:
        self._own: Data = {}
        self._of_standbys: dict[str, Data] = {}
        self._published: Data = {}
        self._published_at = -math.inf

    def publish(self, touch: Method, store: Any, data: Data) -> Any:
        """Wraps Patroni's `touch_member`, which writes `data` to the pod. If only the WAL positions have changed, this passes the previous
        data instead for up to EVERY_SECONDS, so that Patroni sees no change and skips the write."""
        now, held = time.monotonic(), self._published
        self._own = positions_in(data)
        only_moved = data.keys() == held.keys() and without_positions(data) == without_positions(held)
        if only_moved and now - self._published_at < EVERY_SECONDS:
            return touch(store, held)
        is_stored = touch(store, data)
        if is_stored and data != held:
            self._published, self._published_at = copy.deepcopy(data), now
        return is_stored

    def note_standbys(self, update_lock: Method, ha: Any, update_status: bool = False) -> Any:
        """Renews the leader lock and records the standbys' WAL positions, which Patroni cached when it queried the leader's position."""
        is_renewed = update_lock(ha, update_status)
        try:
            rows = ha.state_handler.pg_stat_replication() if update_status and is_renewed else []
        except Exception:  # Patroni raises its own exception types while PostgreSQL is down
            rows = []
        self._of_standbys = {row["application_name"]: {"xlog_location": row["flush_lsn"], "receive_lsn": row["flush_lsn"],
                                                       "replay_lsn": row["replay_lsn"]} for row in rows}
        return is_renewed

    def with_current(self, cluster: Any, own_name: str) -> Any:
        """Returns `cluster` with current WAL positions. A streaming standby whose current position is unknown is returned without
        positions, because the outdated ones in its pod annotation would look like lag."""
        known = {**(self._of_standbys if cluster.leader_name == own_name else {}), own_name: self._own}

        def current(member: Any) -> Any:
            if member.name not in known and member.data.get("replication_state") != "streaming":
                return member
            return member._replace(data={**without_positions(member.data), **known.get(member.name, {})})

        return type(cluster)(**{**cluster._asdict(), "members": [current(member) for member in cluster.members]})


def install(store_class: Any, ha_class: Any, api_class: Any, as_json: Method) -> None:
    positions = Positions()

    def answer_with_current(_answer: Method, request: Any) -> None:
        patroni = request.server.patroni
        cluster = positions.with_current(patroni.dcs.get_cluster(), patroni.postgresql.name)
        request._write_json_response(200, {**as_json(cluster), "scope": patroni.postgresql.scope})

    patch(store_class, "touch_member", positions.publish)
    patch(ha_class, "update_lock", positions.note_standbys)
    patch(api_class, "do_GET_cluster", answer_with_current)
