"""`KeepWAL`: while the repository is down, the primary refuses writes before its volume is full, and loses no WAL."""
import json
import subprocess

from archive_lab import VOLUME_MIB, ArchiveLab, SmallMember
from lab import eventually, sh
from member_lab import PASSWORD, main


class Stopped(ArchiveLab):
    def stop_writes(self, standbys: int) -> SmallMember:
        primary = self.begin(standbys)
        self.repository("down")
        self.fill()
        eventually("it says that it refuses writes", lambda: "refusesWritesSince" in primary.tags()["archive"])
        self.assertFalse(self.order())
        self.assertEqual(primary.ask("SELECT count(*) FROM catalog"), "20000")
        return primary

    def expect_writes(self, primary: SmallMember) -> None:
        eventually("it takes writes", self.order, 60)
        eventually("it says so", lambda: "refusesWritesSince" not in primary.tags()["archive"])
        self.assertIs(self.leader(), primary)
        self.assertNotIn("PANIC", primary.read("log"))

    def expect_whole_archive(self) -> None:
        self.repository("well")
        self.assertEqual(self.finished.keys() - self.archived(), set())


class WaysOut(Stopped):
    def test_a_larger_volume_the_repository_and_keep_serving_each_resume_writes(self) -> None:
        primary = self.stop_writes(standbys=0)
        sh("mount", "-o", f"remount,size={VOLUME_MIB + 128}m", primary.folder)
        self.expect_writes(primary)

        self.fill()
        self.assertFalse(self.order())
        self.expect_whole_archive()
        self.expect_writes(primary)
        self.assertEqual(primary.ask("SHOW autovacuum"), "on")

        self.repository("down")
        self.fill()
        self.assertFalse(self.order())
        self.configure(scalableapp=json.dumps({**json.loads(self.config()["scalableapp"]), "mostWaitingMiB": 512}))
        self.expect_writes(primary)


class InsistentClient(Stopped):
    def test_one_that_asks_for_read_write_is_shut_out_in_time(self) -> None:
        def write() -> "subprocess.CompletedProcess[str]":
            return primary.run("psql", f"postgresql://app:{PASSWORD}@{primary.address}/app", "-c",
                               "BEGIN READ WRITE; SELECT pg_logical_emit_message(true, '', repeat('x', 2000000)); COMMIT")

        primary = self.stop_writes(standbys=1)
        eventually("it is refused", lambda: "pg_hba.conf rejects" in write().stderr)
        self.assertTrue(self.is_whole(), "replication goes on")
        self.expect_whole_archive()
        self.expect_writes(primary)
        eventually("it is admitted again", lambda: write().returncode == 0)


class FormerPrimary(Stopped):
    def test_its_successor_leaves_it_room_to_keep_its_wal(self) -> None:
        former = self.stop_writes(standbys=1)
        self.switchover()
        self.fill()
        self.assertFalse(self.order())
        self.assertIsNot(successor := self.primary(), former)
        self.expect_whole_archive()
        self.expect_writes(successor)


if __name__ == "__main__":
    main()
