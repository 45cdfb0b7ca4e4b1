"""Backups of a large database: a long archive, a full volume, and a restore that takes long enough to lose its repository."""
import os
import pathlib
import resource
import shutil
import sys

import backup_test
from lab import USER, Pod, eventually, get, sh
from member_lab import main


class OwnVolume(backup_test.Backups):
    def pod(self, name: str, prefix: str = "") -> Pod:
        out = super().pod(name, prefix)
        if name == "backup":
            self.stored = out.path("repository")
            sh("mount", "--mkdir", "-t", "tmpfs", "-o", f"nr_inodes=0,size=200m,uid={USER}", "none", self.stored)
            self.addCleanup(sh, "umount", "--lazy", self.stored)
        return out


class LongArchive(OwnVolume, backup_test.VolumeBackups):
    def test_a_million_segments_take_no_more_memory_and_a_deleted_one_is_reported(self) -> None:
        def listing() -> list[object]:
            return list(self.backup.evaluate(
                "from scalableapp.backup import catalog, pgbackrest\n"
                "result = [gap['missing'] for gap in catalog.gaps_of(catalog.read(pgbackrest.Configuration('repository')))]"))

        def peak_mib() -> int:
            """Of the largest process that has ended so far, which includes those of the listing."""
            return resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss >> 10

        folders = 1_000_000 // 256 + 1
        self.primary.stop_postgres()
        sh("pg_resetwal", "-l", f"00000001{folders:08X}00000000", self.primary.data, **self.primary.options())
        self.primary.start_postgres(*self.archiving)
        self.insert(2)
        self.ask("full")
        self.end(self.backup_process)
        (archive,), deleted = pathlib.Path(self.stored).glob("archive/app/*-1"), "000000010000000700000042"
        os.utime(empty := self.backup.write("repository/empty", ""), (1, 1))
        for log in range(folders):
            os.makedirs(folder := f"{archive}/00000001{log:08X}", exist_ok=True)
            for name in {f"00000001{log:08X}{number:08X}" for number in range(256)} - {deleted, *(one[:24] for one in os.listdir(folder))}:
                os.link(empty, f"{folder}/{name}-{'0' * 40}.zst")
        self.assertEqual(listing(), [deleted])
        print("MiB of the largest process:", peak_mib(), file=sys.__stderr__)
        self.assertLess(peak_mib(), 100)


class FullVolume(OwnVolume, backup_test.Backdated):
    def setUp(self) -> None:
        super().setUp()
        self.take_first_backup(days_ago=12)
        for days in (8, 4):
            self.backdate(days)
            self.last = self.ask("full")["name"]

    def test_a_lower_retention_frees_it(self) -> None:
        sh("mount", "-o", f"remount,size={shutil.disk_usage(self.stored).used}", self.stored)
        eventually("it is reported", lambda: get("backup", "/status")["usedPercent"] == 100)
        self.restart_backup_pod(retention_days=2)
        eventually("the old backups are gone", lambda: get("backup", "/status").get("count") == 1)
        self.assertEqual([one["name"] for one in self.ask("list")["backups"]], [self.last])
        self.insert(2)
        self.assertEqual(self.restore(), "1,2")

    def test_nothing_expires_before_a_new_database_has_a_backup(self) -> None:
        self.end(self.backup_process)
        self.primary.stop_postgres()
        shutil.rmtree(self.primary.data)
        self.primary.create_database(*self.archiving)
        self.restart_backup_pod(retention_days=2)
        eventually("it has one", lambda: (status := get("backup", "/status")).get("databases") and not status["running"])
        self.assertEqual([one["database"] for one in self.ask("list")["backups"]], [1, 1, 1, 2])


if __name__ == "__main__":
    main()
