"""Commits do not rewrite the members' pods, and whatever reads WAL positions gets current ones."""
import json
import os
import signal
import time
from typing import Any

from lab import eventually, get
from member_lab import Member, MemberLab, main

POSITIONS = ("xlog_location", "receive_lsn", "replay_lsn")
SEGMENT = 16 << 20
SOON_SECONDS = 40  # less than the minute after which a position is published anyway


def advance(primary: Member) -> int:
    """By a whole segment. Returns a position that is beyond everything written before."""
    primary.sql("INSERT INTO beat VALUES (now()); SELECT pg_switch_wal()")
    return int(primary.sql("SELECT pg_current_wal_flush_lsn() - '0/0'"))


def lag_of(member: Member, asked: Member) -> Any:
    return next(one["replay_lag"] for one in get(asked.address, "/cluster")["members"] if one["name"] == member.name)


class QuietPods(MemberLab):
    def test_positions_alone_rewrite_no_pod_and_readers_have_current_ones(self) -> None:
        primary, synchronous, other = self.start_members(replicas=2)
        primary.sql("CREATE TABLE beat (at timestamptz)")
        self.expect_few_writes(primary)
        self.expect_current_lag(primary, synchronous, other)
        self.expect_a_position_within_a_minute(primary)
        self.expect_stall_is_found(primary, other)

    def expect_few_writes(self, primary: Member) -> None:
        def rest(data: dict[str, Any]) -> dict[str, Any]:
            return {name: value for name, value in data.items() if name not in POSITIONS}

        seen: dict[str, list[Any]] = {member.name: [] for member in self.members}
        for _ in range(20):
            primary.sql("INSERT INTO beat VALUES (now())")
            time.sleep(0.5)
            for member in self.members:
                seen[member.name].append(self.published(member))
        for name, versions in seen.items():
            self.assertLessEqual(sum(old != new and rest(old) == rest(new) for old, new in zip(versions, versions[1:])), 1, name)

    def expect_current_lag(self, primary: Member, standby: Member, other: Member) -> None:
        def is_current_while_the_pod_is_not() -> bool:
            position = advance(primary)
            eventually("the lock has it", lambda: self.lock_position() >= position)
            eventually("no lag is reported", lambda: (lag_of(standby, primary), lag_of(standby, standby)) == (0, 0), SOON_SECONDS)
            return bool(self.published(standby)["replay_lsn"] < position)

        eventually("the lag is current while the pod is not", is_current_while_the_pod_is_not)
        self.assertEqual(lag_of(standby, other), "unknown")
        replay = other.process("startup")
        os.kill(replay, signal.SIGSTOP)
        advance(primary)
        advance(primary)
        eventually("real lag is reported", lambda: min(lag_of(other, primary), lag_of(other, other)) >= SEGMENT, SOON_SECONDS)
        os.kill(replay, signal.SIGCONT)
        self.await_whole()

    def expect_a_position_within_a_minute(self, primary: Member) -> None:
        position = advance(primary)
        eventually("the pod has it", lambda: self.published(primary)["xlog_location"] >= position, 60 + SOON_SECONDS)

    def expect_stall_is_found(self, primary: Member, standby: Member) -> None:
        """The primary's pod has just been written, and keeps a position that the standby has."""
        eventually("it has caught up", lambda: lag_of(standby, standby) == 0)
        time.sleep(2)
        os.kill(standby.process("walreceiver"), signal.SIGSTOP)
        primary.sql("INSERT INTO beat VALUES (now())")
        eventually("its tag is published", lambda: self.published(standby)["tags"].get("stalled"), SOON_SECONDS)
        self.assertEqual(standby.status_of("/health"), 503)

    def lock_position(self) -> int:
        lock = self.annotations("endpoints/shop-pg-rw")
        renewal = json.loads(lock.get("kubectl.kubernetes.io/last-applied-configuration", "{}")).get("scalableapp.dev/renewal", lock)
        return int(renewal["optime"])


if __name__ == "__main__":
    main()
