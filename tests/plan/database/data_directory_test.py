"""A database member starts on whatever a kill or a power loss left."""
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from typing import Any

from scalableapp import data_directory

IDENTIFIER = 7460000000000000001


class DataDirectory(unittest.TestCase):
    def setUp(self) -> None:
        self.volume = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.data = self.volume / "pgdata"
        (self.data / "global").mkdir(parents=True)
        (self.data / "PG_VERSION").write_text("17\n")
        (self.data / "complete").touch()
        self.control = self.data / "global" / "pg_control"
        self.control.write_bytes(IDENTIFIER.to_bytes(8, sys.byteorder).ljust(8192, b"\0"))

    def after_start(self, recorded: str | None = str(IDENTIFIER)) -> list[str]:
        for _ in range(2):
            data_directory.repair(str(self.data), lambda: recorded)
        return sorted(os.listdir(self.volume))

    def patroni(self, action: Any) -> Any:
        class Patroni:
            basebackup = pg_rewind = remove_data_directory = action

        data_directory.guard(Patroni, Patroni, Patroni, str(self.data))
        return Patroni()

    def test_a_whole_one_needs_no_api_server(self) -> None:
        data_directory.repair(str(self.data), lambda: self.fail("the API server was asked"))
        self.assertEqual(os.listdir(self.volume), ["pgdata"])

    def test_a_copy_without_its_control_file_is_set_aside(self) -> None:
        self.control.unlink()
        self.assertEqual(self.after_start(), ["pgdata.discarded"])

    def test_a_copy_with_a_torn_control_file_is_set_aside(self) -> None:
        self.control.write_bytes(bytes(8192))
        self.assertEqual(self.after_start(), ["pgdata.discarded"])

    def test_a_copy_cut_off_before_its_version_file_is_set_aside(self) -> None:
        self.control.unlink()
        (self.data / "PG_VERSION").unlink()
        self.assertEqual(self.after_start(), ["pgdata.discarded"])

    def test_the_only_data_survives_the_loss_of_its_marker(self) -> None:
        (self.data / "complete").unlink()
        self.assertEqual(self.after_start(), ["pgdata"])
        self.assertTrue((self.data / "complete").exists())

    def test_a_bootstrap_that_was_cut_off_is_removed(self) -> None:
        (self.data / "complete").unlink()
        self.assertEqual(self.after_start(recorded=""), [])

    def test_foreign_data_is_never_removed(self) -> None:
        (self.data / "complete").unlink()
        self.assertEqual(self.after_start(recorded=None), ["pgdata.incomplete"])

    def test_a_kill_during_a_copy_a_rewind_or_a_removal_is_noticed(self) -> None:
        for method, arguments in (("basebackup", ("url", {}, [])), ("pg_rewind", ({},)), ("remove_data_directory", ())):
            with self.subTest(method):
                self.setUp()
                if (child := os.fork()) == 0:
                    getattr(self.patroni(lambda *_: os._exit(0)), method)(*arguments)
                os.waitpid(child, 0)
                self.assertEqual(self.after_start(), ["pgdata.discarded"])

    def test_a_rewind_that_returns_leaves_the_data_in_use(self) -> None:
        self.patroni(lambda *_: False).pg_rewind({})
        self.assertEqual(self.after_start(), ["pgdata"])

    def test_a_new_copy_frees_the_space_and_has_time_to_pause(self) -> None:
        self.data.rename(self.volume / "pgdata.discarded")
        options = self.patroni(lambda _, url, environment, options: environment["PGOPTIONS"]).basebackup("url", {}, [])
        self.assertEqual((os.listdir(self.volume), options), ([], "-c wal_sender_timeout=5min"))

    def test_data_that_is_being_replaced_returns_unless_the_new_arrives(self) -> None:
        with data_directory.replaced(str(self.data)):
            self.data.mkdir()
            self.assertEqual(sorted(os.listdir(self.volume)), ["pgdata", "pgdata.previous"])
        self.assertTrue(self.control.exists())
        shutil.move(self.data, self.volume / "pgdata.previous")  # killed meanwhile
        self.assertEqual(self.after_start(), ["pgdata"])
        with data_directory.replaced(str(self.data)):
            shutil.copytree(self.volume / "pgdata.previous", self.data)
            (self.data / "new").touch()
        self.assertEqual((self.after_start(), (self.data / "new").exists()), (["pgdata"], True))

    def test_lock_files_are_removed(self) -> None:
        locks = [self.data / "postmaster.pid", self.volume / ".s.PGSQL.5432.lock"]
        for lock in locks:
            lock.touch()
        for _ in range(2):
            data_directory.remove_lock_files(str(self.data), str(self.volume))
        self.assertFalse(any(lock.exists() for lock in locks))


class InitContainer(unittest.TestCase):
    def test_it_runs_again_on_a_torn_copy(self) -> None:
        bundle, volume = (Path(self.enterContext(tempfile.TemporaryDirectory())) for _ in range(2))
        for part in ("bin", "lib"):
            (bundle / part).mkdir()
        (bundle / "bin" / "patroni").write_text("whole")
        (bundle / "bin" / "python3").symlink_to("patroni")
        install = shutil.copy(Path(data_directory.__file__).with_name("install.py"), bundle / "lib")
        subprocess.run([sys.executable, install, volume], check=True)
        (volume / "bin" / "patroni").write_text("")
        subprocess.run([sys.executable, install, volume], check=True)
        self.assertEqual((volume / "bin" / "python3").read_text(), "whole")


unittest.main(buffer=True)
