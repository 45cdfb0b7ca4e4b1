"""Which WAL belongs to a backup, and which waits to be archived."""
import sys
import tempfile
import unittest
from dataclasses import replace
from pathlib import Path
from typing import Any
from unittest import mock

sys.modules["psycopg2"] = mock.MagicMock()  # only the bundle has it

from scalableapp.backup import backlog, catalog, restorable, wal_times  # noqa: E402
from scalableapp.diverged_wal import position_of  # noqa: E402


def backup_at(timeline: int, number: int) -> catalog.Backup:
    return catalog.Backup(label="F", type="Full", version="17", started=10, earliest=20, database_bytes=1, stored_bytes=1,
                          first=(timeline, number), stop_position=number * catalog.SEGMENT_BYTES + 0x188)


def with_commit_at(moment: float) -> catalog.Stored:
    return catalog.Stored(uploaded_at=9000, times=wal_times.Times(moment, moment))


def archive_of(times: dict[catalog.Segment, int], histories: dict[int, dict[int, int]]) -> catalog.Archive:
    return catalog.Archive(times, histories, lambda segment: with_commit_at(times.get(segment, 0)))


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
        archive = catalog.Archive(((1, number) for number in range(100_000) if number != 500), {},
                                  lambda segment: with_commit_at(segment[1]))
        self.assertEqual(len(archive.runs), 2)
        for first, expected in ((9, (catalog.name_of((1, 500)), 499)), (500, (catalog.name_of((1, 500)), 0)), (501, ("", 99_999))):
            archive.follow(backup := backup_at(1, first))
            self.assertEqual((backup.missing, backup.latest), expected)

    def test_what_a_former_primary_archived_past_the_fork_closes_no_gap(self) -> None:
        segments = {(1, 3): 30, (1, 4): 40, (1, 5): 50, (1, 6): 60, (2, 6): 70}
        archive_of(segments, {2: {1: position_of("0/50000A0")}}).follow(backup := backup_at(1, 3))
        self.assertEqual((backup.missing, backup.last, backup.latest), (catalog.name_of((2, 5)), (1, 4), 40))


class Dating(unittest.TestCase):
    def dated(self, idle_until: dict[catalog.Segment, int]) -> catalog.Backup:
        """The last segment has only a checkpoint, which began before the last commit."""
        stored = {(1, 3): with_commit_at(40.5), (1, 4): catalog.Stored(9000, wal_times.Times(latest=35))}
        catalog.Archive(stored, {}, lambda one: stored.get(one, catalog.Stored()), idle_until).follow(backup := backup_at(1, 3))
        return backup

    def test_it_goes_by_the_contents(self) -> None:
        backup = self.dated({})
        self.assertEqual((backup.latest, backup.last_commit_at, backup.uploaded_at), (40.5, 40.5, 9000))

    def test_a_note_counts_only_if_its_segment_is_in_the_wal_of_the_backup(self) -> None:
        self.assertEqual([self.dated({segment: 70}).latest for segment in ((1, 4), (1, 5), (2, 4))], [70, 40.5, 40.5])

    def after_a_long_transaction(self, checkpoints: dict[int, int]) -> tuple[float, int]:
        """The latest moment, and the number of segments that were read for it."""
        read = []

        def stored(segment: catalog.Segment) -> catalog.Stored:
            read.append(number := segment[1])
            return with_commit_at(40.5) if number == 5 else catalog.Stored(9000, wal_times.Times(latest=checkpoints.get(number, 0)))

        catalog.Archive(((1, number) for number in range(3, 1000)), {}, stored, {(1, 1): 5}).follow(backup := backup_at(1, 3))
        return backup.latest, len(read)

    def test_the_search_goes_back_to_a_commit_or_over_two_checkpoints(self) -> None:
        self.assertEqual(self.after_a_long_transaction({})[0], 40.5)
        self.assertEqual(self.after_a_long_transaction({990: 35})[0], 40.5)
        latest, read = self.after_a_long_transaction({990: 80, 950: 60})
        self.assertEqual((latest, read < 60), (80, True))

    def test_a_note_from_before_the_backup_names_no_moment_before_it(self) -> None:
        catalog.Archive([(1, 3)], {}, lambda _: catalog.Stored(9000), {(1, 1): 5}).follow(backup := backup_at(1, 3))
        self.assertGreater(backup.latest, backup.started)


class Plans(unittest.TestCase):
    """A sound and a damaged backup before a gap, and a damaged and a sound one after it."""
    backups = [replace(backup_at(1, 1), label=label, earliest=earliest, has_damaged_pages=label.startswith("damaged"),
                       latest=end, last_commit_at=end, last=(1, last), missing=missing)
               for labels, end, last, missing in (({"first": 10, "damaged": 20}, 30.5, 5, "6"),
                                                  ({"damaged-2": 40, "last": 50}, 60.5, 9, ""))
               for label, earliest in labels.items()]

    def plan(self, target: float | None, allow_damaged: bool = False, count: int = 4) -> str:
        plan = restorable.plan(self.backups[:count], target, allow_damaged)
        return (plan.label if isinstance(plan, catalog.Backup) else str(plan)).replace("1970-01-01T00:", "")

    def test_a_sound_backup_is_preferred(self) -> None:
        self.assertEqual([self.plan(target, True) for target in (10, 25, 30.5, 45, 50, None)],
                         ["first", "first", "first", "damaged-2", "last", "last"])

    def test_a_refusal_has_the_cause_and_the_nearest_moments(self) -> None:
        self.assertRegex(self.plan(5), "before the first backup: set it to 00:10Z or later$")
        self.assertRegex(self.plan(35), "which lacks 6: set it to 00:30.500000Z or earlier, or to 00:50Z or later$")
        self.assertRegex(self.plan(45), "damaged pages: set `targetTime` to 00:30.500000Z or earlier, or to 00:50Z or later, or set `allow")
        self.assertRegex(self.plan(61), "whose last commit is of 01:00Z: set it to 01:00.500000Z or earlier, or remove it")
        self.assertRegex(self.plan(None, count=2), "lacks 6.*that works is 00:30.500000Z$")
        self.assertRegex(self.plan(None, count=3), "damaged-2 reaches that moment")

    def test_the_status_calls_restorable_what_has_a_plan(self) -> None:
        for count in range(1, 5):
            status = restorable.summary_of(self.backups[:count])
            for target in range(70):
                text = catalog.text_of(target)[:-1]
                is_called = status["earliest"][:-1] <= text <= status["latest"][:-1] and \
                    not any(gap["from"][:-1] < text < gap.get("to", "9Z")[:-1] for gap in status["gaps"])
                self.assertEqual(is_called, " " not in self.plan(target, count=count), (count, target))

    def test_a_backup_without_later_wal_restores_its_last_commit(self) -> None:
        backup = replace(backup_at(1, 1), latest=19.25, last_commit_at=19.25)
        self.assertIs(restorable.plan([backup], 19.25), backup)
        self.assertIsInstance(restorable.plan([backup], 20), restorable.Refusal)
        self.assertEqual({restorable.summary_of([backup])[end] for end in ("earliest", "latest")}, {"1970-01-01T00:00:19.250000Z"})
        with_later_wal = replace(backup, latest=30, unchanged_since=19.25)
        self.assertIs(restorable.plan([with_later_wal], 19.25), with_later_wal)
        self.assertIsInstance(restorable.plan([with_later_wal], 19), restorable.Refusal)


class Expiry(unittest.TestCase):
    def expired(self, *backups: dict[str, Any], keep_sound: bool = True) -> str:
        """Unless changed, each is a full backup that works and is older than the retention."""
        old = replace(backup_at(1, 1), latest=30)
        return "".join(one.label for one in
                       restorable.expired([replace(old, label=str(n), **one) for n, one in enumerate(backups)], 100, keep_sound))

    def test_the_retention_period_and_the_last_backup_that_works_stay(self) -> None:
        self.assertEqual(self.expired({}, {}, {}, {"type": "Incremental"}), "01")
        self.assertEqual(self.expired({}, {}, {"earliest": 101}), "0")
        self.assertEqual(self.expired({}, {}, {"latest": 0}), "0")

    def test_the_last_sound_backup_stays_until_it_is_given_up(self) -> None:
        damaged = {"has_damaged_pages": True}
        self.assertEqual(self.expired({}, {}, damaged, damaged), "02")
        self.assertEqual(self.expired({}, {}, damaged, damaged, keep_sound=False), "012")
        self.assertEqual(self.expired({}, damaged, {}), "01")
        self.assertEqual(self.expired({}, damaged, {"earliest": 101}), "")
        self.assertEqual(self.expired(damaged, damaged), "0")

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
