"""What is saved of a former primary's WAL, with WAL that a real PostgreSQL wrote."""
import glob
import os
import shutil
import subprocess
import tempfile
import unittest
from typing import Any
from unittest import mock

from scalableapp import contract, diverged_wal

os.environ["PATH"] = os.pathsep.join([*glob.glob("/usr/lib/postgresql/*/bin"), os.environ["PATH"]])
SEGMENT = 1 << 20
USER = "nobody" if os.getuid() == 0 else None  # PostgreSQL refuses root
ALONE = diverged_wal.parse_history("", 1)


def run(*command: str, sql: str = "") -> str:
    return subprocess.run(command, input=sql, user=USER, cwd="/", capture_output=True, text=True, check=True).stdout


class DivergedWal(unittest.TestCase):
    wal: str
    forks: list[str]

    @classmethod
    def setUpClass(cls) -> None:
        """Two commits of a segment each follow the first fork, and one small commit follows the second."""
        directory = cls.enterClassContext(tempfile.TemporaryDirectory())
        if USER:
            shutil.chown(directory, USER)
        run("initdb", "--no-sync", "--wal-segsize=1", directory)
        large = f"select pg_logical_emit_message(true, '', repeat('x', {SEGMENT})) is null"
        position = "select 'fork=' || pg_current_wal_insert_lsn()"
        # The checkpoint turns the segments of initdb into future ones, which must not count.
        statements = ["create table orders (id int)", "checkpoint", position, large, large, position, "insert into orders values (1)"]
        output = run("postgres", "--single", "-D", directory, "-c", "wal_keep_size=4MB", "postgres", sql="\n".join(statements))
        cls.forks = [part.split('"')[0] for part in output.split("fork=")[1:]]
        cls.wal = os.path.join(directory, "pg_wal")

    def setUp(self) -> None:
        self.root = os.path.join(self.enterContext(tempfile.TemporaryDirectory()), "diverged-wal")

    def save(self, fork: int, limit: int = 8 * SEGMENT) -> Any:
        remote = diverged_wal.parse_history(f"1\t{self.forks[fork]}\tno recovery target specified\n", 2)
        diverged_wal.save(self.wal, self.root, ALONE, remote, limit)
        return contract.encode(diverged_wal.tag(self.root))

    def segments(self) -> int:
        return len(glob.glob(os.path.join(self.root, "*", "0*")))

    def test_all_past_the_fork_is_saved_and_measured(self) -> None:
        saved = self.save(0)
        self.assertEqual((saved["forkLsn"], saved["commits"], saved["keptBytes"]), (self.forks[0], 3, saved["bytes"]))
        self.assertAlmostEqual(saved["bytes"], 2 * SEGMENT, delta=SEGMENT // 20)

    def test_the_limit_keeps_the_beginning(self) -> None:
        saved = self.save(0, limit=2 * SEGMENT)
        self.assertEqual((self.segments(), saved["commits"]), (2, 1))
        self.assertLess(saved["keptBytes"], saved["bytes"])

    def test_pg_waldump_does_not_wait_for_a_further_segment(self) -> None:
        with tempfile.TemporaryFile() as errors, mock.patch.object(diverged_wal, "subprocess", mock.Mock(
                Popen=subprocess.Popen, PIPE=subprocess.PIPE, DEVNULL=errors)):
            self.assertEqual(self.save(0, limit=2 * SEGMENT)["commits"], 1)
            errors.seek(0)
            self.assertNotIn(b"could not find file", errors.read())

    def test_wal_that_is_already_gone_counts_as_not_kept(self) -> None:
        whole = self.save(0)
        self.setUp()
        self.wal = shutil.copytree(self.wal, self.root + "-source")
        os.remove(diverged_wal.segments_past(self.wal, {1}, int(whole["forkLsn"][2:], 16))[0].path)
        saved = self.save(0)
        self.assertEqual((saved["bytes"], saved["commits"]), (whole["bytes"], 3))
        self.assertLess(saved["keptBytes"], saved["bytes"])

    def test_an_older_set_goes_only_for_the_limit(self) -> None:
        for limit, sets in ((8 * SEGMENT, 2), (3 * SEGMENT, 1)):
            self.setUp()
            self.save(0, limit)
            self.assertEqual(self.save(1, limit)["commits"], 1)
            self.assertEqual(len(os.listdir(self.root)), sets)

    def test_a_second_attempt_to_rewind_keeps_the_first_copy(self) -> None:
        self.assertEqual(self.save(0), self.save(0, limit=SEGMENT))

    def test_a_copy_that_was_cut_off_is_made_again(self) -> None:
        os.makedirs(os.path.join(self.root, ".partial"))
        self.assertIsNone(diverged_wal.tag(self.root))
        self.assertEqual(self.save(0)["commits"], 3)

    def test_the_fork_is_where_the_first_server_left_the_common_timeline(self) -> None:
        ours = diverged_wal.parse_history("1\t0/100\t\n\n2\t0/500\t\n", 3)
        self.assertEqual(diverged_wal.find_fork(ours, diverged_wal.parse_history("1\t0/100\t\n2\t0/400\t\n", 3)), (2, 0x400))
        self.assertEqual(diverged_wal.find_fork(ours, diverged_wal.parse_history("1\t0/100\t\n", 2)), (2, 0x500))
        self.assertEqual(diverged_wal.find_fork(ours, diverged_wal.parse_history("1\t0/100\t\n2\t0/500\t\n3\t1/0\t\n", 4)), (3, 1 << 32))


unittest.main(buffer=True)
