"""Each reader of PostgreSQL's binary files, on those of a real server, and on the same files marked as of an unknown version."""
import os
import pathlib
import time
import unittest
from typing import Any

from lab import Lab, Pod, sh

UNKNOWN_MAGIC = (0xDFFF).to_bytes(2, "little")
READ = """
import pathlib
from scalableapp import data_directory, diverged_wal
from scalableapp.backup import catalog, leftover, wal_times
path, data = values
wal, position = pathlib.Path(path).read_bytes(), catalog.segment_of(path[-24:])[1] * catalog.SEGMENT_BYTES
times, segment = wal_times.times_in(wal, position), diverged_wal.read_segment(path)
result = {"latest": times.latest, "lastCommit": times.last_commit, "mayHaveCommit": wal_times.may_have_commit(wal, position),
          "bytes": segment.end - segment.start, "walOf": leftover.system_identifier_of(path),
          "dataOf": data_directory.system_identifier(data)}
"""


class Formats(Lab):
    def setUp(self) -> None:
        super().setUp()
        self.server = Pod(self, "pg")
        self.server.create_database("wal_keep_size=1GB", "autovacuum=off")
        self.identifier = self.server.sql("SELECT system_identifier FROM pg_control_system()")

    def segment_with(self, statement: str) -> str:
        self.server.sql("SELECT pg_switch_wal()")
        return f"{self.server.data}/pg_wal/" + self.server.sql(statement, "SELECT pg_walfile_name(pg_switch_wal())").split("\n")[-1]

    def read(self, segment: str) -> Any:
        return self.server.evaluate(READ, segment, self.server.data)

    def test_each_kind_of_record_has_its_time(self) -> None:
        for statement, commits in (("CHECKPOINT", False), ("SELECT pg_create_restore_point('here')", False), ("CREATE TABLE t ()", True)):
            with self.subTest(statement):
                before = int(time.time())
                found = self.read(self.segment_with(statement))
                self.assertTrue(before - 1 <= found["latest"] <= time.time(), found)  # a checkpoint's clock is coarse
                self.assertEqual((found["lastCommit"], found["mayHaveCommit"]), (found["latest"] if commits else 0, commits))
                self.assertEqual((found["walOf"], found["dataOf"]), (self.identifier, self.identifier))
                self.assertLess(found["bytes"], 1 << 20)

    def test_wal_of_an_unknown_version_proves_nothing_and_is_kept(self) -> None:
        segment = pathlib.Path(self.segment_with("CHECKPOINT"))
        marked = self.server.write(segment.name, UNKNOWN_MAGIC + segment.read_bytes()[2:])
        self.assertEqual(self.read(marked), {"latest": 0, "lastCommit": 0, "mayHaveCommit": True, "bytes": 16 << 20, "walOf": None,
                                             "dataOf": self.identifier})

    def test_the_control_file_of_an_unknown_version_is_read_by_its_own_program(self) -> None:
        segment = self.segment_with("CHECKPOINT")
        self.server.stop_postgres()
        self.server.write("pgdata/PG_VERSION", "99\n")
        self.assertEqual(self.read(segment)["dataOf"], self.identifier)
        self.server.environment["PATH"] = os.path.dirname(failing := self.server.write("bin/pg_controldata", "#!/bin/sh\nexit 1\n"))
        sh("chmod", "a+x", failing)
        with self.assertRaisesRegex(AssertionError, "pg_controldata cannot read"):
            self.read(segment)


if __name__ == "__main__":
    unittest.main()
