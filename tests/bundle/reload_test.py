"""A changed configuration reaches PostgreSQL whenever it arrives, with Patroni's own classes."""
import unittest

from lab import HOSTS, Lab, Pod

CHANGE = """
from scalableapp import missed_reload
from patroni.postgresql import Postgresql
from patroni.postgresql.config import ConfigHandler
from patroni.postgresql.misc import PostgresqlState
from patroni.postgresql.mpp import get_mpp

data, sockets, address, moment = values


def config(work_mem, method):
    return {"name": "pg", "scope": "pg", "data_dir": data, "listen": address + ":5432", "retry_timeout": 10, "use_unix_socket": True,
            "authentication": {"superuser": {"username": "postgres"}}, "pgpass": sockets + "/pgpass",
            "parameters": {"unix_socket_directories": sockets, "work_mem": work_mem, "wal_level": "replica"},
            "pg_hba": ["local all all trust", "host all all all " + method]}


class Ha:
    def run_cycle(self):
        return "no action"


missed_reload.guard(Ha, ConfigHandler)
ha = Ha()
ha.state_handler = server = Postgresql(config("5MB", "reject"), get_mpp({}))
if moment == "starting":
    server.set_state(PostgresqlState.STARTING)
    server.reload_config(config("7MB", "trust"))
    ha.run_cycle()
    server.set_state(PostgresqlState.RUNNING)
else:
    server.config._get_pg_settings = None
    try:
        server.reload_config(config("7MB", "trust"))
    except TypeError:
        del server.config._get_pg_settings
ha.run_cycle()
reloads = []
server.reload = lambda: reloads.append(1)
result = [ha.run_cycle(), len(reloads)]
"""


class Reload(Lab):
    def change_while(self, moment: str) -> None:
        pod = Pod(self, "pg", HOSTS["pg"])
        pod.create_database()
        self.assertEqual(pod.evaluate(CHANGE, pod.data, pod.folder, pod.address, moment), ["no action", 0])
        self.assertEqual(pod.run("psql", "postgresql://app@pg/app", "-wAtc", "SHOW work_mem").stdout, "7MB\n")

    def test_while_the_server_starts(self) -> None:
        self.change_while("starting")

    def test_while_a_query_fails(self) -> None:
        self.change_while("failing")

    def test_a_parameter_that_alter_system_overrides_is_named(self) -> None:
        pod = Pod(self, "pg", HOSTS["pg"])
        pod.create_database()
        pod.sql("ALTER SYSTEM SET work_mem = '9MB'", "ALTER SYSTEM SET TimeZone = 'UTC'", "ALTER SYSTEM SET jit = off")
        self.assertEqual(pod.evaluate("from scalableapp import duties\nresult = duties.overridden(*values)", pod.data,
                                      {"work_mem": "5MB", "timezone": "UTC", "wal_level": "replica"}), ["timezone", "work_mem"])


if __name__ == "__main__":
    unittest.main()
