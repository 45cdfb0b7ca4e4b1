"""Whole members: a standby whose WAL the primary has removed."""
import glob
import json
import os
from typing import Any

from lab import HOSTS, Pod, eventually, get, sh
from member_lab import Member, MemberLab, main, planned_members
from scalableapp import contract

HOSTS.update({"members": "127.0.2.1", "shop-pg-0.members": "127.0.2.1", "shop-pg-1.members": "127.0.2.2"})


class BackedUpMember(Member):
    def prepare(self, config: dict[str, Any]) -> str:
        config["scalableapp"]["tlsNames"].append("$POD.members")
        return super().prepare(config)


class Outrun(MemberLab):
    def setUp(self) -> None:
        super().setUp()
        self.name_user()
        limits = [{"name": name, "value": "16MB"} for name in ("max_slot_wal_keep_size", "wal_keep_size")]
        planned = planned_members({"database": {"replicas": 1, "durability": "Asynchronous", "backup": {}, "parameters": limits}})
        self.members = [BackedUpMember(self, number, config) for number, config in enumerate(planned)]
        self.primary, self.standby = self.await_whole()
        repository = contract.Repository(id="volume", host="backup", encryption_secret_name="shop-backup")
        self.backup = Pod(self, "backup", HOSTS["backup"])
        self.backup.mount("encryption", {"passphrase": "of the test"})
        self.backup.start(*self.backup.module("backup.repository", contract.BackupSettings(
            repository, 14, "members", self.primary.data, self.primary.folder, self.backup.path("repository"), ("backup",))))
        eventually("the repository is writable", lambda: get("backup", "/status")["writable"])
        config = json.loads(self.annotations("endpoints/shop-pg-rw-config")["config"])
        config["postgresql"]["parameters"]["archive_command"] = \
            f"{self.bundle}/bin/pgbackrest --config=$SCALABLEAPP_WORK/archive.conf --stanza=app archive-push %p"
        config["scalableapp"] = json.dumps({**json.loads(config["scalableapp"]), "archive": contract.encode(repository)})
        self.configure(**config)
        eventually("there is a backup", lambda: get("backup", "/status").get("last"), 300)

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
