"""What a member reports of its volume, and the bound on the history of its timelines."""
import json
import os
import pathlib

from lab import Lab, eventually, sh
from member_lab import MemberLab, main
from scalableapp import free_space


class Volume(Lab):
    def mount(self, options: str) -> pathlib.Path:
        volume = pathlib.Path(self.folder, "volume")
        volume.mkdir()
        sh("mount", "-t", "tmpfs", "-o", options, "none", str(volume))
        self.addCleanup(sh, "umount", str(volume))
        return volume

    def test_the_tag_follows_a_fill_and_a_resize_but_no_wal_segment(self) -> None:
        volume = self.mount("size=128m,nr_inodes=0")
        gauge = free_space.Gauge(str(volume))
        self.assertEqual((gauge.tag().size_mib, gauge.tag().free_mib), (128, 128))
        sh("fallocate", "-l", "104M", str(volume / "table"))
        self.assertEqual((almost_full := gauge.tag()).free_mib, 24)
        sh("fallocate", "-l", "16M", str(volume / "segment"))
        self.assertEqual(gauge.tag(), almost_full)
        sh("mount", "-o", "remount,size=192m", str(volume))
        self.assertEqual((gauge.tag().size_mib, gauge.tag().free_mib), (192, 72))

    def test_inodes_count_when_they_run_out_first(self) -> None:
        volume = self.mount("size=100m,nr_inodes=100")
        for number in range(89):
            (volume / str(number)).touch()
        self.assertEqual(free_space.measure(str(volume)).free_mib, 10)


class OfMembers(MemberLab):
    def test_each_reports_its_volume_and_the_history_is_cut(self) -> None:
        for member in self.start_members(replicas=1):
            stats = os.statvfs(member.folder)
            self.assertAlmostEqual(member.tags()["volume"]["freeMiB"] / (stats.f_bavail * stats.f_frsize >> 20), 1, delta=0.2)
        stored = "endpoints/shop-pg-rw-config"
        self.assertEqual(json.loads(self.annotations(stored)["config"])["max_timelines_history"], 100)
        self.configure(max_timelines_history=1)
        for ended in (1, 2, 3):
            old, new = self.await_whole()
            eventually("the primary changes", lambda: self.leader() is new or old.status_of("/switchover", {"leader": old.name}) == 200)
            eventually("only the last timeline is listed",
                       lambda: [line[0] for line in json.loads(self.annotations(stored).get("history", "[]"))] == [ended])
        self.await_whole()


if __name__ == "__main__":
    main()
