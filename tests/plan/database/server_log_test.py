"""A member finds the error of a replication worker in PostgreSQL's log, with the default prefix and with those that users set."""
import unittest
from unittest import mock

from scalableapp import server_log


class Prefixes(unittest.TestCase):
    def test_the_process_id_may_be_anywhere(self) -> None:
        for prefix in ("12:00:00 UTC db= user= client= [{}] ", "12:00:00 UTC [{}] ", "12:00:00 UTC [{}]: [7-1] user=app,db=app "):
            with self.subTest(prefix), mock.patch.object(server_log, "note") as note:
                errors = server_log.Errors()
                errors.read(prefix.format(41) + "ERROR:  duplicate key [43] LOG:  text")
                errors.read(prefix.format(43) + "ERROR:  of another process")
                errors.read(prefix.format(1) + 'LOG:  background worker "logical replication worker" (PID 41) exited with exit code 1')
                note.assert_called_once_with("duplicate key [43] LOG:  text", "")


if __name__ == "__main__":
    unittest.main()
