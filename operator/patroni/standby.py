"""Decides whether a standby may serve reads, and whether it has to clone the primary again. Both go by WAL positions: a standby
that cannot follow reconnects several times a second, and looks like a streaming one for a moment each time."""
import contextlib
import select
from typing import Any

import psycopg2
from psycopg2 import errorcodes, extras

# Longer than the leader lock's 10 s: a standby that only lacks the last WAL of a dead primary keeps serving.
STALLED_SECONDS = 12
# A position in the middle of a record cannot be replayed until the rest of the record is written.
REPLAY_SLACK_BYTES = 1 << 20


class Progress:
    """A standby serves once it has caught up, and until it has received nothing of the primary's newer WAL for a while."""

    def __init__(self) -> None:
        self.serves = False
        self.stalled = False
        self._has_seen_primary = False
        self.received = 0
        self._target = 0
        self._behind_since: float | None = None

    def update(self, now: float, received: int, replayed: int, primary: int | None) -> None:
        """primary: its position, None while there is no running primary."""
        advanced = 0 < self.received < received
        self.received = received
        if primary is None:
            self._behind_since = None
            self.serves = self.serves or not self._has_seen_primary  # reads go on in an outage of the primary
            return
        if advanced or received >= primary:
            self._behind_since, self.stalled = None, False
        elif self._behind_since is None:
            self._behind_since = now
        elif now - self._behind_since >= STALLED_SECONDS:
            self.serves, self.stalled = False, True
        if not self._has_seen_primary:
            self.serves, self._has_seen_primary = False, True
        # A fixed target, because a standby of a busy primary is always a little behind.
        if not advanced or not self._target:
            self._target = primary
        if received >= self._target and replayed + REPLAY_SLACK_BYTES >= self._target:
            self.serves = True

    def promoted(self) -> None:
        self.serves, self.stalled, self._behind_since = True, False, None


def waits_for_wal(postgresql: Any) -> bool:
    """False while the standby still has WAL of its own to replay."""
    connection = postgresql.connection_pool.get("agent")  # Patroni's own would make its loop wait
    rows = connection.query("SELECT wait_event FROM pg_catalog.pg_stat_activity WHERE backend_type = 'startup'")
    return bool(rows) and rows[0][0] == "RecoveryRetrieveRetryInterval"


def wal_is_removed(address: dict[str, Any], timeline: int, position: int) -> bool:
    """Asks the primary for the WAL that the standby needs next. Only its answer that the segment is gone counts."""
    try:
        with contextlib.closing(psycopg2.connect(connection_factory=extras.PhysicalReplicationConnection, connect_timeout=5,
                                                 **address)) as connection:
            cursor = connection.cursor()
            cursor.start_replication(start_lsn=position, timeline=timeline)
            while cursor.read_message() is None and select.select([cursor], [], [], 2)[0]:
                pass
    except psycopg2.Error as error:
        return bool(error.pgcode == errorcodes.UNDEFINED_FILE)
    return False
