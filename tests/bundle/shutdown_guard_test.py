"""If Patroni's main thread does not act on SIGTERM, its ShutdownGuard stops PostgreSQL. Such a planned stop loses no commit."""
import os
import signal
from typing import Any

from lab import eventually
from member_lab import MEMBER, Member, MemberLab, main, planned_members

# The main thread stops in the middle of its next cycle once the file `hang` exists.
HANGS = """
import os, threading
from scalableapp.wiring import Ha
def load_or_hang(ha, load=Ha.load_cluster_from_dcs):
    if os.path.exists("hang") and threading.current_thread() is threading.main_thread():
        os.rename("hang", "hangs")
        threading.Event().wait()
    load(ha)
Ha.load_cluster_from_dcs = load_or_hang
"""
ORDERS = "SELECT string_agg(n::text, ',' ORDER BY n) FROM orders"


class Hanging(Member):
    def prepare(self, _config: dict[str, Any]) -> str:
        return HANGS + MEMBER


class ShutdownGuard(MemberLab):
    def start_and_hang(self, durability: str) -> list[Member]:
        self.name_user()
        planned = planned_members({"database": {"replicas": 1, "durability": durability}})
        self.members = [Hanging(self, number, config) for number, config in enumerate(planned)]
        primary, standby = self.await_whole()
        primary.sql("CREATE TABLE orders AS SELECT 1 AS n")
        eventually("the standby has the table", lambda: standby.sql("SELECT to_regclass('orders')"))
        primary.write("hang", "")
        eventually("the main thread hangs", lambda: primary.read("hangs") == "")
        return [primary, standby]

    def commit_and_stop(self, primary: Member) -> None:
        primary.patroni.terminate()
        primary.sql("INSERT INTO orders VALUES (2)")
        self.assertEqual(primary.patroni.wait(120), 1)
        self.assertFalse(os.path.exists(primary.data + "/postmaster.pid"))

    def expect_takeover(self, durability: str) -> None:
        primary, standby = self.start_and_hang(durability)
        self.commit_and_stop(primary)
        eventually("the standby leads", lambda: standby.status_of("/primary") == 200)
        self.assertEqual(standby.sql(ORDERS), "1,2")

    def test_a_synchronous_standby_takes_over(self) -> None:
        self.expect_takeover("Synchronous")

    def test_an_asynchronous_standby_takes_over_if_it_has_everything(self) -> None:
        self.expect_takeover("Asynchronous")

    def test_an_asynchronous_standby_that_lacks_a_commit_waits_for_the_primary(self) -> None:
        primary, standby = self.start_and_hang("Asynchronous")
        os.kill(receiver := standby.process("walreceiver"), signal.SIGSTOP)
        primary.sql("SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_replication")
        self.commit_and_stop(primary)
        logged = len(standby.read("log"))
        os.kill(receiver, signal.SIGCONT)
        eventually("the lock has expired", lambda: "not the healthiest" in standby.read("log")[logged:] or self.leader() is standby)
        primary.launch()
        self.assertEqual([member.sql(ORDERS) for member in self.await_whole()[:1]], ["1,2"])


if __name__ == "__main__":
    main()
