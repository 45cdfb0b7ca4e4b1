"""The directories of a major upgrade, when its Job is killed at any rename."""
import contextlib
import itertools
import os
import pathlib
import signal
import sys
import tempfile
import unittest
from typing import Any
from unittest import mock

sys.modules["psycopg2"] = mock.MagicMock(Error=ArithmeticError)  # only the bundle has it; the e2e tests run pg_upgrade

from scalableapp import contract  # noqa: E402
from scalableapp.upgrade import job, kept, switch  # noqa: E402


def make(data: str, major: str, rows: str) -> None:
    os.mkdir(data)
    pathlib.Path(data, "PG_VERSION").write_text(major + "\n")
    pathlib.Path(data, "rows").write_text(rows)


class Switch(unittest.TestCase):
    def begin(self) -> None:
        self.data = os.path.join(self.enterContext(tempfile.TemporaryDirectory()), "pgdata")
        make(self.data, "15", "old")

    def switch(self, before: str, after: str, killed_at: int = -1, convert: Any = None) -> None:
        renames, rename = itertools.count(), switch.rename
        with mock.patch.multiple(switch, require_last_primary=mock.DEFAULT, old_programs=mock.DEFAULT,
                                 rename=lambda *paths: sys.exit() if next(renames) == killed_at else rename(*paths)), \
                mock.patch.object(switch.convert, "convert", convert or (lambda _, new, *__: make(new, after, "new"))), \
                contextlib.suppress(SystemExit):
            switch.switch_directories(contract.UpgradeSettings(before, after, "pg-0", "pg-rw", "backup", 1), {}, self.data)

    def state(self) -> Any:
        return pathlib.Path(self.data, "rows").read_text(), contract.encode(kept.tags(self.data))

    def test_it_ends_the_same_in_both_directions(self) -> None:
        for killed_at in range(4):
            self.begin()
            for before, after, rows in (("15", "17", "new"), ("17", "15", "old")):
                self.switch(before, after, killed_at)
                self.switch(before, after)
                self.assertEqual(self.state(), (rows, {"major": int(after), "keptMajor": int(before)}))

    def test_it_gives_up_with_the_old_data_in_place(self) -> None:
        self.begin()
        for _ in range(switch.MOST_ATTEMPTS):
            self.switch("15", "17", convert=lambda *_: sys.exit())
        self.assertRaisesRegex(job.Refusal, "killed 3 times", self.switch, "15", "17")
        self.assertRaisesRegex(job.Refusal, "no longer has", self.switch, "15", "14")
        self.assertEqual(self.state(), ("old", {"major": 15}))

    def test_a_conversion_that_hangs_is_given_up_even_if_its_cleanup_hangs(self) -> None:
        def hang(*_: Any) -> None:
            try:
                signal.pause()
            finally:
                signal.pause()

        self.begin()
        with mock.patch.multiple(switch, LEAST_SECONDS=0.1, CLEANUP_SECONDS=0.5):
            self.assertRaisesRegex(job.Refusal, "did not finish", self.switch, "15", "17", convert=hang)
        self.assertEqual(self.state(), ("old", {"major": 15}))

    def test_only_a_confirmation_of_the_present_version_deletes_the_other(self) -> None:
        self.begin()
        self.switch("15", "17")
        for confirmed in (None, 15):
            kept.discard_if_confirmed(self.data, confirmed)
            self.assertEqual(kept.tags(self.data).kept_major, 15)
        kept.discard_if_confirmed(self.data, 17)
        self.assertEqual(self.state(), ("new", {"major": 17}))


if __name__ == "__main__":
    unittest.main()
