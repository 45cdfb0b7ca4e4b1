"""Which WAL belongs to a backup, and which waits to be archived."""
import sys
import tempfile
import unittest
from dataclasses import replace
from pathlib import Path
from typing import Any
from unittest import mock

sys.modules["psycopg2"] = mock.MagicMock()  # only the bundle has it

from scalableapp.backup import backlog, catalog  # noqa: E402
from scalableapp.diverged_wal import position_of  # noqa: E402


def backup_at(timeline: int, number: int) -> catalog.Backup:
    return catalog.Backup(label="F", type="Full", version="17", started=10, earliest=20, database_bytes=1, stored_bytes=1,
                          first=(timeline, number), stop_position=number * catalog.SEGMENT_BYTES + 0x188)


def archive_of(times: dict[catalog.Segment, int], histories: dict[int, dict[int, int]]) -> catalog.Archive:
    return catalog.Archive(times, histories, lambda segment: times[segment])


class RestoredToBeforeAFailover(unittest.TestCase):
    """The history is what PostgreSQL 17 wrote: the target was on timeline 2, and the source had reached timeline 3 later."""
    histories = {4: {1: position_of("0/60000A0"), 2: position_of("0/A0000A0"), 3: position_of("0/6012890")}}

    def test_its_first_backup_is_usable(self) -> None:
        backup = backup_at(4, 9)
        archive_of({(4, 8): 15, (4, 9): 30}, self.histories).follow(backup)
        self.assertEqual((backup.missing, backup.last, backup.latest), ("", (4, 9), 30))

    def test_a_backup_from_after_the_fork_does_not_lead_to_it(self) -> None:
        backup = backup_at(2, 8)
        archive_of({(2, 8): 25, (4, 8): 40, (4, 9): 50}, self.histories).follow(backup)
        self.assertEqual((backup.last, backup.missing), ((2, 8), "the WAL that leads to timeline 4"))


class ParallelUploads(unittest.TestCase):
    def missing(self, holes: list[int], archived: catalog.Segment | None = None, timelines: int = 1) -> str:
        """holes: the absent segment in each listing."""
        listings = []
        for hole in holes:
            times = {**{(1, number): 30 for number in range(9, 20) if number != hole}, (timelines, 20): 40}
            listings.append([backup := backup_at(1, 9)])
            archive_of(times, {2: {1: 20 * catalog.SEGMENT_BYTES}} if timelines > 1 else {}).follow(backup)
        with mock.patch.multiple(catalog, read_once=mock.Mock(side_effect=listings), UPLOAD_SECONDS=0):
            return catalog.read(mock.Mock(), archived)[-1].missing

    def test_a_segment_that_is_on_its_way_is_no_gap(self) -> None:
        self.assertEqual((self.missing([15], archived=(1, 14)), self.missing([15, 17])), ("", ""))

    def test_a_lost_segment_is_one(self) -> None:
        self.assertEqual({self.missing([15, 15], archived) for archived in ((1, 15), None)}, {catalog.name_of((1, 15))})

    def test_so_is_what_a_former_primary_has_not_sent_yet(self) -> None:
        self.assertEqual(self.missing([15, 17], timelines=2), catalog.name_of((1, 17)))


class LargeArchive(unittest.TestCase):
    def test_it_is_kept_as_runs_and_one_missing_segment_is_found(self) -> None:
        archive = catalog.Archive(((1, number) for number in range(100_000) if number != 500), {}, lambda segment: segment[1])
        self.assertEqual(len(archive.runs), 2)
        for first, expected in ((9, (catalog.name_of((1, 500)), 499)), (500, (catalog.name_of((1, 500)), 0)), (501, ("", 99_999))):
            archive.follow(backup := backup_at(1, first))
            self.assertEqual((backup.missing, backup.latest), expected)

    def test_what_a_former_primary_archived_past_the_fork_closes_no_gap(self) -> None:
        segments = {(1, 3): 30, (1, 4): 40, (1, 5): 50, (1, 6): 60, (2, 6): 70}
        archive_of(segments, {2: {1: position_of("0/50000A0")}}).follow(backup := backup_at(1, 3))
        self.assertEqual((backup.missing, backup.last, backup.latest), (catalog.name_of((2, 5)), (1, 4), 40))


class Expiry(unittest.TestCase):
    def expired(self, *backups: dict[str, Any]) -> str:
        """Unless changed, each is a full backup that works and is older than the retention."""
        old = replace(backup_at(1, 1), latest=30)
        return "".join(one.label for one in catalog.expired([replace(old, label=str(n), **one) for n, one in enumerate(backups)], 100))

    def test_the_retention_period_and_the_last_backup_that_works_stay(self) -> None:
        self.assertEqual(self.expired({}, {}, {}, {"type": "Incremental"}), "01")
        self.assertEqual(self.expired({}, {}, {"earliest": 101}), "0")
        self.assertEqual(self.expired({}, {}, {"latest": 0}), "0")

    def test_those_of_an_earlier_database_stay(self) -> None:
        earlier = {"is_current": False}
        self.assertEqual(self.expired(earlier, earlier), "")
        self.assertEqual(self.expired(earlier, earlier, {"latest": 0}), "")
        self.assertEqual(self.expired(earlier, earlier, {"lineage": 2}, {"lineage": 2}), "2")


class Backlog(unittest.TestCase):
    def test_a_segment_that_is_archived_meanwhile_hides_no_other(self) -> None:
        data = self.enterContext(tempfile.TemporaryDirectory())
        archived, waiting = (Path(data, "pg_wal/archive_status", f"{number:024X}.ready") for number in (1, 2))
        archived.parent.mkdir(parents=True)
        archived.symlink_to("gone")  # it is listed, and then not found
        waiting.touch()
        self.assertEqual(backlog.measure(data).markers, [str(waiting)])


if __name__ == "__main__":
    unittest.main()
