"""What one client of a pooler leaves on a server connection, and what the next one gets of it."""
import ctypes
import unittest

from lab import HOSTS, Lab, Pod, eventually, get
from pooler_test import URL
from scalableapp import contract

MISSING = "unnamed prepared statement does not exist"


class OnePooler(Lab):
    def begin(self, mode: str = "Transaction", pool_size: int = 1, protects: bool = True) -> None:
        self.primary, self.pooler = Pod(self, "pg", HOSTS["pg"]), Pod(self, "pooler", HOSTS["pooler"])
        self.primary.create_database()
        self.primary.sql("CREATE TABLE notes (id int PRIMARY KEY)", "INSERT INTO notes VALUES (1)", user="app")
        self.primary.evaluate("from scalableapp import logins\nlogins.bring_in_line(logins.Binding('', {}, ''), True)")
        self.pooler.mount("pooler", {"username": "app", "password": "of-clients", "database": "app"})
        logged = ("bash", "-c", 'exec "$@" 2> >(tee log >&2)', "-")
        self.process = self.pooler.start(*logged, *self.pooler.module("pooler.main", contract.PoolerSettings(
            mode=mode, max_client_connections=100, pool_size=pool_size, tls_required=False, tls_names=("pooler",), write_host="pg",
            read_host="pg", protects_statements=protects)))
        eventually("the pooler is ready", lambda: get("pooler", "/ready") == {})

    def is_reported(self) -> bool:
        return bool(self.primary.evaluate("from scalableapp import server_log\nresult = server_log.lost_statements_lately()"))


class Client:
    """libpq, which ends the transaction after each of these calls. They return the error, or nothing."""

    def __init__(self, lab: Lab) -> None:
        self._libpq = ctypes.CDLL("libpq.so.5")
        self._libpq.PQconnectdb.restype, self._libpq.PQerrorMessage.restype = ctypes.c_void_p, ctypes.c_char_p
        self._connection = ctypes.c_void_p(self._libpq.PQconnectdb(URL.encode()))
        lab.addCleanup(self._libpq.PQfinish, self._connection)

    def _error(self) -> str:
        return str(self._libpq.PQerrorMessage(self._connection).decode())

    def prepare(self, name: bytes, statement: bytes) -> str:
        self._libpq.PQprepare(self._connection, name, statement, 0, None)
        return self._error()

    def execute(self, name: bytes) -> str:
        self._libpq.PQexecPrepared(self._connection, name, 0, None, None, None, 0)
        return self._error()

    def prepare_and_execute(self, statement: bytes) -> str:
        self._libpq.PQexecParams(self._connection, statement, 0, None, None, None, None, 0)
        return self._error()


class Statements(OnePooler):
    def read_beside_a_delete(self, reader: Client, other: Client, name: bytes) -> str:
        self.assertEqual([reader.prepare(name, b"TABLE notes"), other.prepare(name, b"DELETE FROM notes")], ["", ""])
        return reader.execute(name)

    def test_a_client_gets_an_error_and_never_the_statement_of_another(self) -> None:
        self.begin(protects=False)  # 0.8 could send that, and it has no effect
        reader, other = Client(self), Client(self)
        self.assertEqual(self.read_beside_a_delete(reader, other, b"named"), "")
        self.assertEqual(reader.prepare_and_execute(b"TABLE notes"), "")
        self.assertIn("bind message supplies", reader.prepare_and_execute(b"SELECT $1::int"))
        self.assertFalse(self.is_reported())
        for _ in range(10):
            self.assertIn(MISSING, self.read_beside_a_delete(reader, other, b""))
        self.assertEqual(self.primary.sql("TABLE notes"), "1")
        eventually("the member reports it", self.is_reported)

    def test_in_session_mode_the_next_client_inherits_nothing(self) -> None:
        self.begin(mode="Session")
        leave = "SET work_mem = '7MB'; CREATE TEMP TABLE mine (); PREPARE mine AS SELECT; SELECT FROM pg_advisory_lock(1);"
        look = """SELECT pg_backend_pid(), current_setting('work_mem') = '7MB', to_regclass('mine') IS NOT NULL,
                         EXISTS (TABLE pg_prepared_statements), EXISTS (SELECT FROM pg_locks WHERE locktype = 'advisory')"""

        def on_one_server_connection() -> list[str]:
            first, second = (self.primary.run("psql", URL, "-Atqc", text).stdout.strip().partition("|") for text in (leave + look, look))
            return [first[2], second[2]] if first[0] == second[0] else []

        self.assertEqual(eventually("two clients share one", on_one_server_connection), ["t|t|t|t", "f|f|f|f"])


if __name__ == "__main__":
    unittest.main()
