"""Session state behind a pooler: what a client keeps, what the reset erases and reports, and the defaults that clients follow."""
import ctypes
import signal
import time
import unittest

from lab import Lab, eventually, get
from pooler_statements_test import OnePooler
from pooler_test import URL

CONNECTION_OK = 0
# Runs in the pooler pod. The result: whether the pod would become ready, and the clients that are left after its first polls.
FIRST_LOOK = """
import concurrent.futures, threading
from types import SimpleNamespace
from scalableapp.pooler import defaults, freshness, holds, main

state = SimpleNamespace(has_served=threading.Event())
arguments = state, SimpleNamespace(is_known=True, located={}), contract.load(contract.PoolerSettings, "settings.json")
threading.Thread(target=main.await_first_login, args=arguments, daemon=True).start()
result = [state.has_served.wait(10)]
fresh = freshness.Freshness(holds.Holds(), keeps_sessions=True)
with concurrent.futures.ThreadPoolExecutor() as threads:
    for _ in range(2):
        fresh.poll(threads)
result.append(len(defaults.clients()))
"""


class Session:
    """A client that stays connected. Like an application's pool, it connects again after it was disconnected."""

    def __init__(self, lab: Lab, url: str = URL) -> None:
        self._libpq = ctypes.CDLL("libpq.so.5")
        self._libpq.PQconnectdb.restype = self._libpq.PQexec.restype = ctypes.c_void_p
        self._libpq.PQerrorMessage.restype = self._libpq.PQgetvalue.restype = ctypes.c_char_p
        self._connection = ctypes.c_void_p(self._libpq.PQconnectdb(url.encode()))
        lab.addCleanup(self.close)
        self.disconnections = 0

    def close(self) -> None:
        self._libpq.PQfinish(self._connection)
        self._connection = ctypes.c_void_p()

    def ask(self, query: str) -> str:
        """The first value, or the error."""
        result = ctypes.c_void_p(self._libpq.PQexec(self._connection, query.encode()))
        answer = self._libpq.PQgetvalue(result, 0, 0) if self._libpq.PQntuples(result) else self._libpq.PQerrorMessage(self._connection)
        self._libpq.PQclear(result)
        if self._libpq.PQstatus(self._connection) != CONNECTION_OK:
            self.disconnections += 1
            self._libpq.PQreset(self._connection)
        return str(answer.decode())


class SessionState(OnePooler):
    # By the name in the report: how a client gets that state, and a query that is true for a session which has it.
    STATES = {
        "SET work_mem": ("SET work_mem = '7MB'", "current_setting('work_mem') = '7MB'"),
        "SET role": ("SET ROLE tenant", "current_user = 'tenant'"),
        "SET app.tenant": ("SELECT set_config('app.tenant', 'red', false)", "current_setting('app.tenant', true) = 'red'"),
        "temporary tables": ("CREATE TEMP TABLE cart ()", "to_regclass('cart') IS NOT NULL"),
        "advisory locks": ("SELECT pg_advisory_lock(1)", "EXISTS (SELECT FROM pg_locks WHERE locktype = 'advisory')"),
        "cursors WITH HOLD": ("DECLARE rest CURSOR WITH HOLD FOR SELECT 1", "EXISTS (SELECT FROM pg_cursors WHERE name = 'rest')"),
        "LISTEN": ("LISTEN jobs", "EXISTS (SELECT FROM pg_listening_channels())"),
        "PREPARE": ('PREPARE "Mine; x" AS SELECT 1', "EXISTS (SELECT FROM pg_prepared_statements WHERE from_sql)")}
    # What Rails, Django and JDBC send on each connection, and state that ends with its transaction.
    HARMLESS = ("SET client_min_messages TO 'warning'", "SET standard_conforming_strings = on", "SET intervalstyle = iso_8601",
                "SET SESSION timezone TO 'UTC'", "SELECT set_config('TimeZone', 'Asia/Tokyo', false)", "SET extra_float_digits = 3",
                "SET application_name = 'driver'", "SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL READ COMMITTED",
                "BEGIN ISOLATION LEVEL SERIALIZABLE; SET LOCAL ROLE tenant; SET LOCAL app.tenant = 'red'; "
                "SELECT pg_advisory_xact_lock(2); CREATE TEMP TABLE brief () ON COMMIT DROP; COMMIT")

    def reported(self) -> set[str]:
        return set(self.primary.evaluate("from scalableapp import server_log\nresult = server_log.session_state_lately()"))

    def expect_nothing_to_reach_the_next_client(self) -> None:
        first, second = Session(self), Session(self)

        def seen_on_the_same_connection(leave: str, look: str) -> str:
            process = first.ask(f"{leave}; SELECT pg_backend_pid()")
            self.assertRegex(process, r"^\d+$")
            same, _, seen = second.ask(f"SELECT concat(pg_backend_pid(), ' ', ({look}) IS TRUE)").partition(" ")
            return seen if same == process or leave.startswith("LISTEN") else ""  # the reset closes a connection that listens

        for name, (leave, look) in self.STATES.items():
            self.assertEqual(eventually("two clients share a connection", lambda: seen_on_the_same_connection(leave, look)), "f", name)
        self.assertEqual(first.ask("SELECT nextval('numbers') > 0"), "t")
        self.assertIn("not yet defined in this session", second.ask("SELECT lastval()"))

    def setUp(self) -> None:
        super().setUp()
        self.begin()
        self.primary.sql("CREATE ROLE tenant ROLE app", "SET ROLE app", "CREATE SEQUENCE numbers",
                         "CREATE POLICY own ON notes USING (id::text = current_setting('app.tenant'))")

    def test_it_reaches_no_other_client_and_is_reported(self) -> None:
        client = Session(self)
        eventually("the reset knows the policy's setting",
                   lambda: "app.tenant" in client.ask("SELECT current_setting('scalableapp.custom', true)"), 30)
        for statement in self.HARMLESS:
            self.assertNotIn("ERROR", client.ask(statement))
        self.assertEqual(Session(self).ask("SELECT current_setting('IntervalStyle') || current_setting('application_name')"), "postgres")
        self.assertEqual(client.ask("SELECT current_setting('IntervalStyle') || current_setting('TimeZone')"), "iso_8601Asia/Tokyo")
        self.assertEqual(self.reported(), set())

        def left_and_reported() -> bool:
            self.expect_nothing_to_reach_the_next_client()
            return self.reported() == self.STATES.keys()

        eventually("each kind is reported", left_and_reported, 40)

    def test_it_is_erased_while_the_primary_has_the_previous_bundle(self) -> None:
        self.primary.sql("ALTER ROLE app_pooler RESET scalableapp.reset")
        client = Session(self)
        eventually("the connection is replaced", lambda: client.ask("SELECT current_setting('scalableapp.reset', true) IS NULL") == "t")
        self.expect_nothing_to_reach_the_next_client()

    def test_a_reset_that_fails_closes_its_connection(self) -> None:
        process = Session(self).ask("SET work_mem = '7MB'; SET scalableapp.reset = 'SELECT 1 / 0'; SELECT pg_backend_pid()")
        self.assertEqual(Session(self).ask(f"SELECT pg_backend_pid() = {process} OR current_setting('work_mem') = '7MB'"), "f")


class SearchPath(OnePooler):
    """PostgreSQL tells PgBouncer about it only from version 18."""

    def begin_with_schemas(self, mode: str) -> None:
        self.begin(mode)
        self.primary.sql(*(f"CREATE SCHEMA {one}; CREATE TABLE {one}.owners AS SELECT '{one}'" for one in ("red", "blue")), user="app")

    def test_in_transaction_mode_a_client_has_its_own_or_the_default(self) -> None:
        self.begin_with_schemas("Transaction")
        follows = int(self.primary.sql("SHOW server_version_num")) >= 180000
        by_statement, at_login, plain = Session(self), Session(self, URL + "?options=-csearch_path%3Dblue"), Session(self)
        for _ in range(5):
            by_statement.ask("SET search_path = red")
            self.assertIn("does not exist", plain.ask("TABLE owners"))
            self.assertEqual([at_login.ask("TABLE owners") for _ in range(2)], ["blue", "blue"])
            self.assertRegex(by_statement.ask("TABLE owners"), "^red$" if follows else "does not exist")
        self.assertEqual(self.primary.evaluate("from scalableapp import server_log\nresult = server_log.session_state_lately()"),
                         [] if follows else ["SET search_path"])

    def test_in_session_mode_each_client_has_that_of_its_login(self) -> None:
        self.begin_with_schemas("Session")
        for _ in range(5):
            client = Session(self, URL + "?options=-csearch_path%3Dblue")
            self.assertEqual(client.ask("TABLE owners"), "blue")
            client.close()


class Defaults(OnePooler):
    def change(self, statement: str) -> None:
        self.primary.sql(statement, "SELECT pg_reload_conf()")

    def test_in_transaction_mode_clients_follow_each_tracked_parameter(self) -> None:
        self.begin(pool_size=2)
        clients = [Session(self) for _ in range(3)]
        time.sleep(2)  # past the pooler's first look
        for scope, name, value in (("SYSTEM", "default_transaction_read_only", "on"), ("SYSTEM", "default_transaction_read_only", "off"),
                                   ("SYSTEM", "TimeZone", "Asia/Tokyo"), ("DATABASE app", "IntervalStyle", "iso_8601"),
                                   ("DATABASE app", "DateStyle", "German, DMY")):
            self.change(f"ALTER {scope} SET {name} = '{value}'")
            eventually(f"all have {name} = {value}", lambda: all([client.ask("SHOW " + name) == value for client in clients]), 20)
        before = [client.disconnections for client in clients]
        self.change("ALTER DATABASE app SET work_mem = '7MB'")
        eventually("all have it", lambda: all(client.ask("SHOW work_mem") == "7MB" for client in clients), 20)
        self.assertEqual([client.disconnections for client in clients], before, "PgBouncer does not track that one")

    def test_in_session_mode_only_a_client_without_a_server_connection_is_disconnected(self) -> None:
        self.begin("Session", pool_size=5)
        working, unused = Session(self), Session(self)
        working.ask("SELECT 1")
        time.sleep(4)  # past the pooler's first look, and one that finds no change
        self.change("ALTER SYSTEM SET default_transaction_read_only = on")
        for client in (unused, working):
            eventually("it follows", lambda: client.ask("SHOW default_transaction_read_only") == "on", 20)
        self.assertEqual(working.disconnections, 0)

    def fill_pool(self, size: int) -> list[Session]:
        clients = [Session(self) for _ in range(size)]
        self.assertEqual([client.ask("SELECT 1") for client in clients], ["1"] * size)
        return clients

    def reconnects(self) -> int:
        return self.pooler.read("log").count("RECONNECT 'app'")

    def nobody_waits_for_3_s(self) -> bool:
        for _ in range(30):
            if get("pooler", "/waits")["clientsWaiting"]:
                return False
            time.sleep(0.1)
        return True

    def test_a_client_that_joins_a_full_session_pool_has_the_new_value(self) -> None:
        self.begin("Session", pool_size=2)
        eventually("the pooler has had its first look", self.reconnects)
        staying, leaving = self.fill_pool(2)
        eventually("no query of the pod waits", self.nobody_waits_for_3_s, 15)
        for name, value in (("TimeZone", "Asia/Tokyo"), ("default_transaction_read_only", "on"), ("default_transaction_read_only", "off")):
            before = self.reconnects()
            self.change(f"ALTER SYSTEM SET {name} = '{value}'")
            eventually("the pooler has noticed", lambda: self.reconnects() > before, 20)
            time.sleep(2)  # past the poll that disconnects new clients
            leaving.close()
            leaving = Session(self)
            eventually("both have it", lambda: [client.ask("SHOW " + name) for client in (staying, leaving)] == [value] * 2, 5)
        self.assertEqual((staying.disconnections, get("pooler", "/ready")), (0, {}))

    def test_a_session_pool_that_is_full_at_the_first_look(self) -> None:
        self.begin("Session")
        self.process.send_signal(signal.SIGSTOP)  # the scene takes the place of the pod's program
        self.addCleanup(self.process.send_signal, signal.SIGCONT)
        self.primary.sql("ALTER DATABASE app SET DateStyle = German")
        self.pooler.evaluate("from scalableapp.pooler import pgbouncer\n"
                             "assert all(pgbouncer.admin(command + ' app', 30) for command in ('KILL', 'RESUME', 'RECONNECT'))")
        self.fill_pool(1)
        self.change("ALTER SYSTEM SET default_transaction_read_only = on")
        self.assertEqual(self.pooler.evaluate(FIRST_LOOK), [True, 0])

    def test_the_pods_own_queries_do_not_pile_up_before_a_busy_pool(self) -> None:
        self.begin()
        eventually("the pooler has had its first look", self.reconnects)
        time.sleep(1)  # until the login after RECONNECT, which can exceed the pool, is over
        Session(self).ask("BEGIN")
        time.sleep(10)
        self.assertLessEqual(get("pooler", "/waits")["clientsWaiting"], 5)
        self.assertFalse(get("pooler", "/findings")["full"])


if __name__ == "__main__":
    unittest.main()
