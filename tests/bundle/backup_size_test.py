"""Backups of a large database: a long archive, a full volume, and a restore that takes long enough to lose its repository."""
import concurrent.futures
import glob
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
                "from scalableapp.backup import catalog, pgbackrest, restorable\n"
                "result = [gap['missing'] for gap in restorable.gaps_of(catalog.read(pgbackrest.Configuration('repository')))]"))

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


class AbsentRepository(backup_test.VolumeBackups):
    def test_a_restore_waits_and_keeps_what_it_has_copied(self) -> None:
        def shows(text: str) -> bool:
            self.assertFalse(restored.done() and restored.result())
            return any(text in path.read_text() for path in pathlib.Path(self.folder).glob("restore-*/work/restore-progress"))

        def copied_at() -> int:
            return os.stat(glob.glob(f"{self.folder}/restore-*/pgdata/{table}")[0]).st_mtime_ns

        table = self.primary.sql("CREATE TABLE large AS SELECT generate_series(1, 200000)", "VACUUM FREEZE large",
                                 "SELECT pg_relation_filepath('large')")
        label = self.ask("full")["name"]
        self.insert(2)
        # A reader of these pipes waits, so the repository goes away at a known step.
        held = {"copying the backup": f"{self.stored}/backup/app/{label}/bundle/1", "replaying WAL": self.archived(self.insert(3))}
        self.insert(4)
        for step, path in held.items():
            os.rename(path, self.backup.path(step))
        os.mkfifo(held["copying the backup"])
        shutil.copy(self.backup.path("replaying WAL"), held["replaying WAL"])  # the listing counts only files
        os.chmod(held["replaying WAL"], 0o644)
        self.environment = {"PGBACKREST_JOB_RETRY": "0"}
        restored = concurrent.futures.ThreadPoolExecutor().submit(self.restore)
        eventually("the large table is copied", lambda: shows("copying") and not shows(" 0 %") and copied_at() % 10**9 == 0)
        os.remove(f"{self.stored}/backup/app/{label}/pg_data/{table}.pgbi")  # so it cannot be copied again
        os.remove(held["replaying WAL"])
        os.mkfifo(held["replaying WAL"])
        for step, path in held.items():
            eventually("it is " + step, lambda: shows(step))
            self.end(self.backup_process)
            eventually("it waits", lambda: shows("waiting for the repository"), 240)
            os.replace(self.backup.path(step), path)
            # Only the server, because the pod would take the pipe for a gap and start a backup.
            self.backup_process = self.backup.start("env", "PGBACKREST_CONFIG=" + self.backup.path("work/repository.conf"),
                                                    self.bundle + "/bin/pgbackrest", "server")
        self.assertEqual(restored.result(), "1,2,3,4")
        self.assertEqual(glob.glob(self.folder + "/restore-*/pgdata.*"), [])


if __name__ == "__main__":
    main()
