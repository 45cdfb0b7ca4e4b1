"""The archive is whole, and belongs to one database: each event meets an archive that is behind, and a restore has to have every row."""
import glob
import hashlib
import json
import os
import pathlib
import shutil
import signal
import time
from collections.abc import Callable

from backed_up_lab import BackedUpLab
from lab import POSTGRES, USER, Pod, eventually, sh
from member_lab import Member, main
from scalableapp import contract

BACKLOG_SEGMENTS, UPLOAD_SECONDS = 12, 8
RESTORE = "from scalableapp.backup import restore\nrestore.sign_certificate()\nresult = restore.try_restore(*values)"
ROWS = "SELECT string_agg(number::text, ',' ORDER BY number) FROM orders"
# Kills pg_rewind while it rewrites a segment, and then the whole member.
INTERRUPTED_REWIND = """#!/bin/sh
[ "$1" != --help ] && [ ! -e interrupted ] || exec {programs}/pg_rewind "$@"
strace -o strace.log -P {segment} -e trace=write -e inject=write:signal=KILL:when=2 {programs}/pg_rewind "$@"
stat -c %s {segment} >interrupted.new
mv interrupted.new interrupted
sleep 3600
"""
# Three segments wait, and only the first gets a link. The result has the link count of each kept one after the step.
FAILED_LINK = """
import errno, os, pathlib, types
from scalableapp.backup import leftover
data, step = pathlib.Path(values[0]), values[1]
names = [f"{1:08X}{number:016X}" for number in (1, 2, 3)]
(data / "pg_wal/archive_status").mkdir(parents=True)
(data / "standby.signal").touch()
for name in names:
    (data / "pg_wal/archive_status" / (name + ".ready")).touch()
    (data / "pg_wal" / name).write_bytes(bytes(16 << 20))
real_link = os.link

def link(source, target):
    if not source.endswith(names[0]):
        raise OSError(errno.ENOSPC, "No space left on device")
    real_link(source, target)

os.link, leftover.wal_of_source = link, lambda _: set(names)
control = {"Database cluster state": "shut down", leftover.REDO_FILE: names[-1]}
try:
    getattr(leftover.Leftover(str(data)), step)(types.SimpleNamespace(controldata=lambda: control))
except OSError:
    pass  # the member logs it, and goes on
result = [path.stat().st_nlink for path in data.parent.glob("unarchived-wal/0*")]
"""

FAILED_REWIND = """
import os, pathlib
from scalableapp.backup import leftover
data = pathlib.Path(values[0])
names = [f"{1:08X}{number:016X}" for number in (1, 2)]
(data / "pg_wal/archive_status").mkdir(parents=True)
for name in names:
    (data / "pg_wal/archive_status" / (name + ".ready")).touch()
    (data / "pg_wal" / name).write_bytes(bytes(16 << 20))
result = []

def count_segments(*_):
    result.append(len(list(data.glob("pg_wal/0*"))))
    return False

leftover.wal_of_source, leftover.Leftover._free_bytes, leftover.after_start = lambda _: set(names), lambda _: 0, lambda *_: None
methods = ("start", "pg_rewind", "execute", "ensure_clean_shutdown", "_archive_ready_wals", "cleanup_archive_status")
patroni = type("Patroni", (), dict.fromkeys(methods, count_segments))
leftover.Leftover(str(data)).install(None, patroni, patroni)
patroni().pg_rewind({})
count_segments()
"""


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


class Failovers(WholeArchive):
    """The former primary has to follow while the repository is still slow or down."""

    def take_repository_down(self, primary: Member) -> None:
        self.archive_all_of(primary)
        self.end(self.backup_process)
        for _ in range(BACKLOG_SEGMENTS):
            self.order(primary)

    def note_backlog(self, primary: Member) -> None:
        """With the checksum that pgBackRest adds to each name."""
        wal = pathlib.Path(primary.data, "pg_wal")
        segments = [wal / marker.stem for marker in wal.glob(f"archive_status/{'?' * 24}.ready")]
        self.backlog = sorted(f"{path.name}-{hashlib.sha1(path.read_bytes()).hexdigest()}" for path in segments)
        self.assertGreater(len(self.backlog), BACKLOG_SEGMENTS / 2)

    def fail_over(self, former: Member, successor: Member) -> None:
        self.crash(former)
        self.note_backlog(former)
        self.await_promotion(successor)

    def await_following(self, former: Member, successor: Member) -> None:
        query = f"SELECT FROM pg_stat_replication WHERE application_name = '{former.name}' AND state = 'streaming'"
        eventually("it follows", lambda: successor.sql(f"SELECT EXISTS ({query})") == "t", 300)
        self.assertNotIn("Trying to archive", former.read("log"))

    def archived(self) -> set[str]:
        return {path.stem for path in pathlib.Path(self.backup.path("repository")).glob("archive/app/*/*/*.zst")}

    def let_it_send(self, former: Member, successor: Member) -> None:
        if self.backup_process.poll() is not None:
            kept = sorted(pathlib.Path(former.path("unarchived-wal")).glob("0*"))
            self.assertEqual(kept[0].name, self.backlog[0][:24], "it keeps segments that are archived")
            self.assertEqual([path for path in kept if path.stat().st_nlink > 1], [], "PostgreSQL would recycle them")
            self.start_backup_pod()
        self.archive_all_of(successor)
        eventually("it has sent its WAL", lambda: not glob.glob(former.path("unarchived-wal/*")))

    def expect_whole_archive(self, former: Member, successor: Member) -> None:
        self.await_following(former, successor)
        self.let_it_send(former, successor)
        self.assertEqual(set(self.backlog) - self.archived(), set())
        self.expect_every_row_in_a_restore()

    def row(self, backlog: Callable[[Member], None], **database: object) -> None:
        former, successor, *_ = self.begin(**database)
        backlog(former)
        self.fail_over(former, successor)
        former.launch()
        self.expect_whole_archive(former, successor)
        self.assertIn("pg_rewind exit code=0", former.read("log"))

    def leave_free(self, member: Member, mib: int) -> None:
        """Moves a stopped member to a volume of its own."""
        os.rename(member.folder, member.folder + ".before")
        sh("mount", "--mkdir", "-t", "tmpfs", "-o", "size=2g", "none", member.folder)
        self.addCleanup(member.write, "log", "")  # for the member's own cleanup, which comes later
        self.addCleanup(sh, "umount", "--lazy", member.folder)
        self.addCleanup(member.end)
        sh("cp", "-a", member.folder + ".before/.", member.folder)
        for name in ("log", "work"):  # in a pod, they are not on the volume
            sh("rm", "-r", member.path(name))
            os.symlink(f"{member.folder}.before/{name}", member.path(name))
        sh("mount", "-o", f"remount,size={shutil.disk_usage(member.folder).used + (mib << 20)}", member.folder)


class Failover(Failovers):
    def test_three_members_and_a_slow_repository(self) -> None:
        self.row(self.fall_behind)


class FailoverOfTwo(Failovers):
    def test_commits_wait_for_the_former_primary_and_the_repository_is_slow(self) -> None:
        self.row(self.fall_behind, replicas=1, durability="Synchronous")


class RepositoryDown(Failovers):
    def test_three_members(self) -> None:
        self.row(self.take_repository_down)


class RepositoryDownForTwo(Failovers):
    def test_commits_wait_for_the_former_primary(self) -> None:
        self.row(self.take_repository_down, replicas=1, durability="Synchronous")


class TwoFailovers(Failovers):
    def test_the_timeline_between_them_is_archived_with_its_history(self) -> None:
        first, second, third = self.begin()
        self.take_repository_down(first)
        self.fail_over(first, second)
        eventually("the third member can take over", lambda: self.synchronous() is third, 120)
        for _ in range(BACKLOG_SEGMENTS):
            self.order(second)
        self.fail_over(second, third)
        for former in (first, second):
            former.launch()
            self.await_following(former, third)
        self.start_backup_pod()
        self.archive_all_of(third)
        eventually("both have sent their WAL", lambda: not any(glob.glob(one.path("unarchived-wal/*")) for one in (first, second)))
        self.assertTrue(list(pathlib.Path(self.backup.path("repository")).glob("archive/app/*/00000002.history")))
        self.expect_every_row_in_a_restore()


class LostLock(Failovers):
    def test_a_primary_that_becomes_a_standby_without_a_clean_shutdown(self) -> None:
        former, successor = self.begin(replicas=1)
        self.take_repository_down(former)
        self.note_backlog(former)

        def is_demoted() -> bool:
            self.call("endpoints/shop-pg-rw", {"metadata": {"annotations": {"leader": successor.name}}}, "PATCH")
            time.sleep(1)
            return "Demoting self (immediate-nolock)" in former.read("log")

        eventually("it has lost the lock", is_demoted)
        self.await_promotion(successor)
        self.await_following(former, successor)
        for member in (successor, former):  # the restartpoint deletes what is still in pg_wal
            self.order(successor)
            member.sql("CHECKPOINT")
        self.expect_whole_archive(former, successor)


class InterruptedRewind(Failovers):
    def test_the_segment_that_it_was_rewriting_arrives_too(self) -> None:
        former, successor = self.begin(replicas=1)
        self.take_repository_down(former)
        self.fail_over(former, successor)
        programs = pathlib.Path(former.path("programs"))
        programs.mkdir()
        for program in pathlib.Path(POSTGRES).iterdir():
            if program.name != "pg_rewind":
                (programs / program.name).symlink_to(program)
        segment = f"{former.data}/pg_wal/{self.backlog[-1][:24]}"
        os.chmod(former.write("programs/pg_rewind", INTERRUPTED_REWIND.format(programs=POSTGRES, segment=segment)), 0o755)
        former.environment["PATH"] = f"{programs}:/usr/bin:/bin"
        # Without an API server's answer, the member could not tell its half rewound data from that of another cluster.
        former.write("start.py", former.read("start.py").replace("lambda _: {}", "lambda _: {first_member.NOTE: 'recorded'}"))
        former.launch()
        self.assertLess(int(eventually("the rewind is interrupted", lambda: former.read("interrupted"))), 16 << 20)
        self.crash(former)
        former.launch()
        self.expect_whole_archive(former, successor)


class NearlyFull(Failovers):
    def test_nothing_is_lost_although_a_second_copy_of_the_backlog_does_not_fit(self) -> None:
        former, successor = self.begin(replicas=1)
        self.take_repository_down(former)
        self.fail_over(former, successor)
        self.leave_free(former, 128)
        former.launch()
        self.expect_whole_archive(former, successor)


class NoRoom(Failovers):
    def return_without_room(self, when_stalled: str) -> tuple[Member, Member]:
        former, successor = self.begin(replicas=1, backup={"whenStalled": when_stalled})
        self.take_repository_down(former)
        self.fail_over(former, successor)
        self.leave_free(former, 48)
        # The data grows by as much as the former primary has beside half of its backlog.
        with open(successor.data + "/growth", "wb") as file:
            file.truncate((len(glob.glob(former.data + "/pg_wal/0*")) - BACKLOG_SEGMENTS // 2 - 3) << 24)
        os.chown(file.name, USER, USER)
        former.launch()
        return former, successor

    def test_with_keep_wal_it_keeps_every_segment_and_follows_when_it_has_sent_them(self) -> None:
        former, successor = self.return_without_room("KeepWAL")
        eventually("it says that it lacks room", lambda: self.published(former).get("tags", {}).get("walFillsVolume"))
        eventually("its volume is full", lambda: "No space left on device" in former.read("log"))
        self.start_backup_pod()
        self.archive_all_of(successor)
        self.await_following(former, successor)
        eventually("it has sent its WAL", lambda: not glob.glob(former.path("unarchived-wal/*")))
        self.assertEqual(set(self.backlog) - self.archived(), set())

    def test_with_keep_serving_it_gives_up_its_newest_segments_to_follow_and_the_gap_is_reported(self) -> None:
        former, successor = self.return_without_room("KeepServing")
        self.await_following(former, successor)
        self.let_it_send(former, successor)
        arrived = [name for name in self.backlog if name in self.archived()]
        self.assertIn(len(arrived), range(1, len(self.backlog)))
        self.assertEqual(arrived, self.backlog[:len(arrived)])
        self.assertEqual(self.backups()["gaps"][0]["missing"], self.backlog[len(arrived)][:24])


class PrimaryAgain(Failovers):
    def test_the_segments_that_it_kept_through_a_rewind_outlast_its_checkpoints(self) -> None:
        first, second = self.begin(replicas=1)
        self.take_repository_down(first)
        self.fail_over(first, second)
        first.launch()
        self.await_following(first, second)
        eventually("it has taken over", lambda: self.leader() is first or second.status_of("/switchover", {"leader": second.name}) == 200)
        self.await_promotion(first)
        eventually("the segments are in pg_wal again", lambda: not glob.glob(first.path("unarchived-wal/0*")))
        self.await_following(second, first)
        for _ in range(10):  # more than wal_keep_size
            self.order(first)
        first.sql("CHECKPOINT", "CHECKPOINT")
        self.start_backup_pod()
        self.archive_all_of(first)
        self.assertEqual(set(self.backlog) - self.archived(), set())


class FailedLink(WholeArchive):
    def test_no_kept_segment_stays_linked_to_a_file_that_is_overwritten(self) -> None:
        pod = Pod(self, "restore")
        for step in ("before_start", "before_rewind"):
            with self.subTest(step):
                self.assertEqual(pod.evaluate(FAILED_LINK, pod.path(step + "/pgdata"), step), [1])

    def test_a_failed_rewind_returns_the_segments_that_it_took_for_lack_of_room(self) -> None:
        pod = Pod(self, "restore")
        self.assertEqual(pod.evaluate(FAILED_REWIND, pod.path("pgdata")), [0, 2])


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
