"""Members on small volumes, a repository that fails on request, and a client that records each order with its times."""
import contextlib
import glob
import json
import os
import pathlib
import shutil
import subprocess
import time
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from backed_up_lab import BACKUP_POD, BackedUpLab, BackedUpMember
from lab import USER, eventually, get, sh
from member_lab import Member

VOLUME_MIB = 512
SLOW_UPLOAD_SECONDS = 3
# While the file `short-retention` exists, backups expire after seconds instead of days.
WITH_SHORT_RETENTION = """
def expired_soon(expired, self, *arguments, **options):
    usual = self.settings
    self.settings = dataclasses.replace(usual, retention_days=1 / 86400) if os.path.exists("short-retention") else usual
    try:
        return expired(self, *arguments, **options)
    finally:
        self.settings = dataclasses.replace(self.settings, retention_days=usual.retention_days)

patch(repository.Repository, "expired", expired_soon)
repository.main()
"""


@dataclass
class Order:
    number: int
    begun: float
    acknowledged: float | None = None


def happens(check: Callable[[], object], seconds: float) -> bool:
    try:
        return bool(eventually("", check, seconds))
    except AssertionError:
        return False


class SmallMember(BackedUpMember):
    def prepare(self, config: dict[str, Any]) -> str:
        os.rename(self.folder, self.folder + ".outside")
        sh("mount", "--mkdir", "-t", "tmpfs", "-o", f"size={VOLUME_MIB}m", "none", self.folder)
        self.lab.addCleanup(sh, "umount", "--lazy", self.folder)
        sh("cp", "-a", self.folder + ".outside/.", self.folder)
        for name in ("log", "work"):  # in a pod, they are not on the volume
            os.symlink(f"{self.folder}.outside/{name}", self.path(name))
        os.mkdir(self.folder + ".outside/work", 0o700)
        os.chown(self.folder + ".outside/work", USER, USER)
        return super().prepare(config)

    def ask(self, *commands: str) -> str | None:
        """None: the server failed a command, or did not answer in time."""
        with contextlib.suppress(AssertionError, subprocess.TimeoutExpired):
            return sh("psql", "-h", self.folder, "-U", "postgres", "-d", "app", "-Atq", "-vON_ERROR_STOP=1",
                      *("-c" + one for one in commands), timeout=10, **self.options())
        return None

    def waiting_segments(self) -> list[str]:
        """A standby archives nothing from pg_wal. Its markers are the primary's, which pg_rewind has copied."""
        marked = glob.glob(f"{self.data}/pg_wal/archive_status/{'?' * 24}.ready") if self.lab.leader() is self else []
        return marked + glob.glob(self.path("unarchived-wal/0*"))


class ArchiveLab(BackedUpLab):
    member_class = SmallMember
    members: list[SmallMember]

    def begin(self, standbys: int, when_stalled: str = "KeepWAL") -> SmallMember:
        self.orders: list[Order] = []
        self.finished: dict[str, Order] = {}  # the last order in each segment that the client has finished
        self.repository_is = "well"
        self.start_with_backups(replicas=standbys, storage={"sizeGiB": 1}, backup={"whenStalled": when_stalled})
        primary = self.primary()
        primary.sql("CREATE TABLE orders (number int)", "CREATE TABLE catalog AS SELECT generate_series(1, 20000) AS article",
                    "CREATE INDEX rarely_read ON catalog (article)", "VACUUM FREEZE catalog")
        return primary

    def start_backup_pod(self) -> None:
        self.stored = self.backup.path("repository")
        if not os.path.isdir(self.stored):
            sh("mount", "--mkdir", "-t", "tmpfs", "-o", f"size=1g,uid={USER}", "none", self.stored)
            self.addCleanup(sh, "umount", "--lazy", self.stored)
        program = BACKUP_POD.removesuffix("repository.main()\n") + WITH_SHORT_RETENTION
        self.backup_process = self.backup.start(self.python, "-I", "-c", program, self.backup.path("settings.json"))

    def primary(self) -> SmallMember:
        def promoted() -> Member | None:
            leader = self.leader()
            return leader if isinstance(leader, SmallMember) and leader.ask("SELECT pg_is_in_recovery()") == "f" else None

        found: SmallMember = eventually("a member is the primary", promoted)
        return found

    def order(self, finishes_segment: bool = False) -> bool:
        self.orders.append(order := Order(len(self.orders), time.time()))
        primary = self.leader()
        if not isinstance(primary, SmallMember) or primary.ask(f"INSERT INTO orders VALUES ({order.number})") is None:
            return False
        order.acknowledged = time.time()
        if finishes_segment and (name := primary.ask("SELECT pg_walfile_name(pg_switch_wal())")):
            self.finished[name] = order
        return True

    def is_whole(self) -> bool:
        standbys = len(self.members) - 1
        return self.primary().ask("SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'") == str(standbys) and \
            (not standbys or self.synchronous() is not None)

    def request_backup(self, verb: str) -> Any:
        done = self.backup.run(self.python, "-I", "-m", "backup.request", "backup", verb)
        self.assertEqual(done.returncode, 0, done.stderr)
        return json.loads(done.stdout)

    def archived(self) -> set[str]:
        return {path.name[:24] for path in pathlib.Path(self.stored).glob(f"archive/app/*/*/{'?' * 24}-*.zst")}

    # The events of a history.

    def write(self) -> None:
        for count in range(1, 10):
            self.order(finishes_segment=count % 4 == 0)
            time.sleep(0.25)

    def idle(self) -> None:
        self.order(finishes_segment=True)
        time.sleep(6)

    def long_transaction(self) -> None:
        """Writes many segments without a commit, as a large migration does. Unlike its writes, these functions ignore a write stop."""
        self.order()
        for _ in range(10):
            self.primary().ask(*(f"SELECT {call} WHERE current_setting('transaction_read_only') = 'off'"
                                 for call in ("pg_logical_emit_message(false, '', '')", "pg_switch_wal()")))
            time.sleep(0.2)  # as fast as fill()
        happens(lambda: not self.primary().waiting_segments(), 3)

    def fill(self) -> None:
        """Writes a volume's worth of WAL, or until the primary refuses."""
        failures = 0
        for _ in range(VOLUME_MIB // 16 + 2):
            if (failures := failures + (not self.order(finishes_segment=True))) == 5:
                return
            time.sleep(0.2)

    def repository(self, state: str) -> None:
        """state: well, slow, down or full."""
        if state == "down":
            self.end(self.backup_process)
        size = shutil.disk_usage(self.stored).used if state == "full" else 1 << 30
        sh("mount", "-o", f"remount,size={size}", self.stored)
        command = self.archive_after(SLOW_UPLOAD_SECONDS if state == "slow" else 0)
        eventually("the primary has the command", lambda: self.primary().ask("SHOW archive_command") == command)
        if state != "down" and self.backup_process.poll() is not None:
            self.start_backup_pod()
            eventually("the backup pod has listed the repository", lambda: "count" in get("backup", "/status"))
        self.repository_is = state
        if state == "well":
            self.await_archive()

    def await_archive(self) -> None:
        eventually("the primary takes writes", lambda: self.order(finishes_segment=True) or time.sleep(1), 180)
        eventually("no WAL waits", lambda: not any(one.waiting_segments() for one in self.members), 180)
        eventually("all standbys stream", self.is_whole, 180)

    def can_change_primary(self) -> bool:
        """A member that has no room may be unable to follow until the repository is back."""
        is_whole = happens(self.is_whole, 120 if self.repository_is == "well" else 30)
        self.assertTrue(is_whole or self.repository_is != "well", "a standby does not stream")
        return is_whole

    def crash(self) -> None:
        if self.can_change_primary():
            former = self.primary()
            self.order()  # so that it has WAL after its last finished segment
            former.kill()
            former.patroni.wait()
            eventually("another member leads", lambda: self.leader() not in (former, None))
            self.primary()
            former.launch()
            self.write()

    def switchover(self) -> None:
        if self.can_change_primary():
            former = self.primary()
            eventually("it has handed over", lambda: self.leader() is not former or
                       former.status_of("/switchover", {"leader": former.name}) == 200 or time.sleep(1))
            self.write()

    def back_up(self, verb: str) -> None:
        self.order()
        self.request_backup(verb)

    def expiry(self) -> None:
        marker = self.backup.write("short-retention", "")
        time.sleep(2)
        self.request_backup("now")
        os.remove(marker)

    def damage(self) -> None:
        """A full backup meets a damaged page. The page is then repaired, because no standby could be cloned from it."""
        primary = self.primary()
        with open(primary.data + "/" + primary.sql("CHECKPOINT", "SELECT pg_relation_filepath('rarely_read')"), "r+b") as index:
            place = 20 * 8192 + 4000
            sound = os.pread(index.fileno(), 7, place)
            os.pwrite(index.fileno(), b"bit rot", place)
            self.request_backup("full")
            os.pwrite(index.fileno(), sound, place)
        self.write()
