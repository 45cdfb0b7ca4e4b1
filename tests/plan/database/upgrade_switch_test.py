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

    def set_aside(self, before: str, after: str, config: str = '{"standby_cluster": {"host": "east"}}') -> None:
        with mock.patch.object(switch.first_member, "read_notes", lambda _: {"config": config}), \
                mock.patch.object(switch.data_directory, "system_identifier", kept.major_of):
            for _ in range(2):  # the Job may run again
                switch.set_aside_for_copy(contract.UpgradeSettings(before, after, "pg-0", "pg-rw", "backup", 1, True), {}, self.data)

    def test_a_region_that_follows_keeps_its_data_and_can_return_to_it_in_the_middle_of_the_copy(self) -> None:
        self.begin()
        self.assertRaisesRegex(job.Refusal, "has become the primary", self.set_aside, "15", "17", "{}")
        self.set_aside("15", "17")
        self.assertEqual(contract.encode(kept.tags(self.data)), {"keptMajor": 15})
        make(self.data, "17", "half")
        pathlib.Path(self.data + ".changing").touch()
        self.set_aside("17", "15")
        self.assertEqual((self.state(), os.listdir(os.path.dirname(self.data))), (("old", {"major": 15}), ["pgdata"]))

    def test_a_region_that_follows_bootstraps_again_and_needs_no_record_of_a_synchronous_standby(self) -> None:
        stored: dict[str, Any] = {"pg": {}, "pg-config": {"config": "{}", "initialize": "7"}}

        def call(path: str, _method: str = "GET", change: Any = None) -> Any:
            notes = stored[os.path.basename(path)]
            notes.update(change["metadata"]["annotations"] if change else {})
            return {"metadata": {"annotations": notes}}

        self.begin()
        with mock.patch.object(switch.api_server, "call", call):
            switch.introduce(contract.UpgradeSettings("15", "17", "pg-0", "pg-rw", "backup", 1, True),
                             {"scope": "pg", "kubernetes": {"namespace": "west"}}, self.data)
        self.assertEqual((stored["pg-config"]["initialize"], stored["pg-config"][kept.REPLACED]), (None, "7"))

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
