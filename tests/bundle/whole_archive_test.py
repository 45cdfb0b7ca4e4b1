"""The archive is whole, and belongs to one database: each event meets an archive that is behind, and a restore has to have every row."""
import glob
import json
import os
import pathlib
import shutil
import signal
import time

from backed_up_lab import BackedUpLab
from lab import Pod, eventually, sh
from member_lab import Member, main
from scalableapp import contract

BACKLOG_SEGMENTS, UPLOAD_SECONDS = 12, 8
RESTORE = "from scalableapp.backup import restore\nrestore.sign_certificate()\nresult = restore.try_restore(*values)"
ROWS = "SELECT string_agg(number::text, ',' ORDER BY number) FROM orders"


class WholeArchive(BackedUpLab):
    def begin(self, **database: object) -> list[Member]:
        members = self.start_with_backups(**database)
        members[0].sql("CREATE TABLE orders (number serial)")
        self.acknowledged: list[str] = []
        return members

    def order(self, primary: Member) -> str:
        """Adds a row, and completes its segment. Returns the segment's name."""
        self.acknowledged.append(primary.sql("WITH added AS (INSERT INTO orders DEFAULT VALUES RETURNING *) TABLE added"))
        return str(primary.sql("SELECT pg_walfile_name(pg_switch_wal())"))

    def fall_behind(self, primary: Member) -> None:
        command = self.archive_after(UPLOAD_SECONDS)
        eventually("the archive is slow", lambda: primary.sql("SHOW archive_command") == command)
        for _ in range(BACKLOG_SEGMENTS):
            self.order(primary)

    def waiting_on(self, member: Member) -> int:
        return len(glob.glob(member.data + "/pg_wal/archive_status/*.ready") + glob.glob(member.path("unarchived-wal/*")))

    def crash(self, member: Member) -> None:
        member.kill()
        member.patroni.wait()

    def await_promotion(self, member: Member) -> None:
        def is_primary() -> bool:
            try:
                return bool(member.sql("SELECT pg_is_in_recovery()") == "f")
            except AssertionError:  # PostgreSQL has not started yet
                return False

        eventually("it is the primary", is_primary, 300)

    def archive_all_of(self, primary: Member) -> None:
        self.archive_after(0)
        last = self.order(primary)
        eventually("its WAL is archived", lambda: primary.sql("SELECT last_archived_wal FROM pg_stat_archiver") >= last and
                   not self.waiting_on(primary), 180)

    def expect_every_row_in_a_restore(self) -> None:
        self.assertEqual(self.backups()["count"], 1, "a further full backup would hide a gap")
        pod = Pod(self, "restore")
        pod.mount("restore-ca", self.authority)
        wish = contract.Restore(contract.RestoreSource(host="backup", ca_secret_name="shop-pg-ca"), "", "ns/new")
        if not pod.evaluate(RESTORE, wish, pod.data):
            self.fail(pod.read("last-words"))
        pod.start_postgres("ssl=off", "synchronous_standby_names=", f"hba_file={pod.write('hba', 'local all all trust')}",
                           "ident_file=/dev/null")
        self.assertEqual(pod.sql(ROWS), ",".join(self.acknowledged))

    def expect_return_before_its_backlog(self, primary: Member) -> None:
        primary.launch()
        self.await_promotion(primary)
        self.assertGreater(self.waiting_on(primary), 0, "it has waited for the archive")


class OnlyMember(WholeArchive):
    def test_it_returns_from_a_crash_before_it_has_sent_its_backlog(self) -> None:
        primary, = self.begin(replicas=0)
        self.fall_behind(primary)
        self.crash(primary)
        self.expect_return_before_its_backlog(primary)
        self.archive_all_of(primary)
        self.expect_every_row_in_a_restore()


class NoSuccessor(WholeArchive):
    def test_the_primary_returns_first_if_only_an_asynchronous_standby_is_left(self) -> None:
        primary, synchronous, _ = self.begin()
        self.fall_behind(primary)
        self.crash(primary)
        self.crash(synchronous)
        self.expect_return_before_its_backlog(primary)
        self.archive_all_of(primary)
        self.expect_every_row_in_a_restore()


class Failover(WholeArchive):
    def test_the_former_primary_sends_its_backlog_before_it_is_rewound(self) -> None:
        former, successor, _ = self.begin()
        self.fall_behind(former)
        self.crash(former)
        self.archive_after(0)
        former_backlog = self.waiting_on(former)
        self.await_promotion(successor)
        former.launch()
        eventually("it follows", lambda: self.published(former).get("replication_state") == "streaming" and
                   not glob.glob(former.path("unarchived-wal/*")), 300)
        self.assertGreater(former_backlog, 0)
        self.archive_all_of(successor)
        self.expect_every_row_in_a_restore()


class ScaleDown(WholeArchive):
    def test_the_primary_can_go_once_it_streams_without_the_tag(self) -> None:
        """The condition of operator/plan/database/scale_down.cpp."""
        leaving, successor = self.begin(replicas=1)
        self.fall_behind(leaving)
        eventually("it has handed over", lambda: self.leader() is successor or
                   leaving.status_of("/switchover", {"leader": leaving.name}) == 200)
        self.archive_after(0)

        def may_go() -> bool:
            published = self.published(leaving)
            return published.get("replication_state") == "streaming" and "unarchivedWal" not in published["tags"]

        eventually("it may go", may_go, 300)
        self.configure(synchronous_mode_strict=False)
        self.crash(leaving)
        self.archive_all_of(successor)
        self.expect_every_row_in_a_restore()


class OlderSnapshot(WholeArchive):
    def signal_all(self, member: Member, number: signal.Signals) -> None:
        sh("pkill", f"-{number.value}", "--group", str(member.group))

    def archive_error(self, member: Member) -> str:
        return str(member.tags().get("archive", {}).get("error", ""))

    def set_instance(self, instance: str) -> None:
        self.configure(scalableapp=json.dumps({**json.loads(self.config()["scalableapp"]), "archiveInstance": instance}))

    def restore_endpoints(self) -> None:
        """With their annotations and a new UID, as a restore of the namespace creates them."""
        path = "endpoints/shop-pg-rw-config"
        metadata = self.call(path)["metadata"]
        self.call(path, None, "DELETE")
        self.call("endpoints", {"apiVersion": "v1", "kind": "Endpoints",
                                "metadata": {key: metadata[key] for key in ("name", "labels", "annotations")}}, "POST")

    def test_a_member_that_starts_from_it_leaves_the_archive_alone(self) -> None:
        primary, = self.begin(replicas=0)
        self.set_instance(eventually("it names its instance", lambda: primary.tags().get("instance")))
        self.archive_all_of(primary)
        self.signal_all(primary, signal.SIGSTOP)
        sh("cp", "-a", primary.data, primary.path("snapshot"))
        self.signal_all(primary, signal.SIGCONT)
        for _ in range(3):
            self.order(primary)
        self.archive_all_of(primary)
        self.crash(primary)

        for folder in (pathlib.Path(primary.data), *pathlib.Path(primary.path("work")).iterdir()):  # a new pod has an empty emptyDir
            shutil.rmtree(folder) if folder.is_dir() else folder.unlink()
        os.rename(primary.path("snapshot"), primary.data)
        self.restore_endpoints()
        primary.launch()
        self.await_promotion(primary)
        primary.sql("INSERT INTO orders VALUES (-1)", "SELECT pg_switch_wal()")
        eventually("it says why it does not archive", lambda: "snapshot" in self.archive_error(primary))
        time.sleep(5)  # PostgreSQL tries every second
        self.expect_every_row_in_a_restore()

        # The operator confirms the instance together with a new repository. This one still has the original's segments.
        self.set_instance(primary.tags()["instance"])
        eventually("it tries to archive again", lambda: "snapshot" not in self.archive_error(primary) and
                   os.path.exists(primary.path("work/archive.conf")))


if __name__ == "__main__":
    main()
