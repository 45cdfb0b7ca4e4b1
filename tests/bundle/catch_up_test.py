"""Whole members: a standby whose WAL the primary has removed."""
import glob
import os

from backed_up_lab import BackedUpLab
from lab import eventually, sh
from member_lab import main


class Outrun(BackedUpLab):
    def setUp(self) -> None:
        super().setUp()
        limits = [{"name": name, "value": "16MB"} for name in ("max_slot_wal_keep_size", "wal_keep_size")]
        self.primary, self.standby = self.start_with_backups(replicas=1, durability="Asynchronous", parameters=limits)

    def keeps_its_data(self, segments: int, with_gap: bool) -> bool:
        mark = self.standby.write("pgdata/mark", "")
        sh("nft", "add table ip cut; add chain ip cut out { type filter hook output priority 0; }; "
                  f"add rule ip cut out meta skgid {self.standby.group} tcp dport 5432 drop")
        eventually("it is disconnected", lambda: not self.primary.sql("SELECT pid FROM pg_stat_replication"))
        names = [self.primary.sql("INSERT INTO orders DEFAULT VALUES", "SELECT pg_walfile_name(pg_switch_wal())") for _ in range(segments)]
        eventually("they are archived", lambda: self.primary.sql("SELECT last_archived_wal FROM pg_stat_archiver") >= names[-1])
        count = self.primary.sql("CHECKPOINT", "INSERT INTO orders DEFAULT VALUES", "SELECT count(*) FROM orders")
        self.assertFalse(os.path.exists(f"{self.primary.data}/pg_wal/{names[1]}"))
        if with_gap:
            os.remove(*glob.glob(self.backup.path(f"repository/archive/app/*/*/{names[1]}-*")))
        sh("nft", "delete table ip cut")
        end = self.primary.sql("SELECT pg_current_wal_lsn()")
        caught_up = f"SELECT 1 FROM pg_stat_replication WHERE replay_lsn >= '{end}'"
        eventually("it streams", lambda: self.primary.sql("SELECT pg_sleep(1)", caught_up), 300)
        self.await_whole()
        self.assertEqual(self.standby.sql("SELECT count(*) FROM orders"), count)
        return os.path.exists(mark)

    def test_it_reads_the_archive_and_clones_only_if_that_has_a_gap(self) -> None:
        self.primary.sql("CREATE TABLE orders (n serial)")
        self.assertTrue(self.keeps_its_data(12, with_gap=False))
        self.assertFalse(self.keeps_its_data(5, with_gap=True))


if __name__ == "__main__":
    main()
