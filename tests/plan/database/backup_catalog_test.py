"""Which WAL belongs to a backup."""
import unittest

from scalableapp.backup import catalog
from scalableapp.diverged_wal import position_of


def backup_at(timeline: int, number: int) -> catalog.Backup:
    return catalog.Backup(label="F", type="Full", version="17", started=10, earliest=20, database_bytes=1, stored_bytes=1,
                          first=(timeline, number), stop_position=number * catalog.SEGMENT_BYTES + 0x188)


class RestoredToBeforeAFailover(unittest.TestCase):
    """The history is what PostgreSQL 17 wrote: the target was on timeline 2, and the source had reached timeline 3 later."""
    histories = {4: {1: position_of("0/60000A0"), 2: position_of("0/A0000A0"), 3: position_of("0/6012890")}}

    def test_its_first_backup_is_usable(self) -> None:
        backup = backup_at(4, 9)
        catalog.Archive({(4, 8): 15, (4, 9): 30}, self.histories).follow(backup)
        self.assertEqual((backup.missing, backup.last, backup.latest), ("", (4, 9), 30))

    def test_a_backup_from_after_the_fork_does_not_lead_to_it(self) -> None:
        backup = backup_at(2, 8)
        catalog.Archive({(2, 8): 25, (4, 8): 40, (4, 9): 50}, self.histories).follow(backup)
        self.assertEqual((backup.last, backup.missing), ((2, 8), "the WAL that leads to timeline 4"))


if __name__ == "__main__":
    unittest.main()
