"""PgBouncer takes a notification for the end of its reset query, if that is the first thing to arrive. The next client would then get the
reset's answer for its own query. The test stops the processes at the moments at which a busy machine can leave them waiting."""
import os
import signal
import subprocess
import time

from lab import HOSTS, Lab, Pod, eventually, get
from member_lab import main
from tenant_lab import FOLLOW_LOGINS, start_pooler

URL = "postgresql://app:of-clients@pooler/app"
LISTENER = "LISTEN news; CREATE TEMP TABLE cart (n int); SELECT pg_advisory_xact_lock(1)"


class LateNotification(Lab):
    def answer_after_a_listener(self, mode: str) -> tuple[bytes, bytes]:
        """Returns the output and the errors of the next client."""
        primary, pod = Pod(self, "pg", HOSTS["pg"]), Pod(self, "pooler", HOSTS["pooler"])
        primary.create_database()
        primary.evaluate(FOLLOW_LOGINS)
        pooler, direct = start_pooler(pod, {"mode": mode, "poolSize": 1}), f"host={primary.folder} user=postgres dbname=app"

        gate = primary.session(direct, "SELECT pg_advisory_lock(1);")
        listener = primary.start("psql", URL, "-Atqc", LISTENER)
        backend = int(eventually("the listener waits", lambda: primary.sql("SELECT pid FROM pg_locks WHERE NOT granted")))
        client = self.start("psql", URL, "-Atqc", "SELECT 'own'", stdout=subprocess.PIPE, stderr=subprocess.PIPE, **primary.options())
        eventually("the next client waits", lambda: get("pooler", "/waits")["clientsWaiting"])

        os.killpg(pooler.pid, signal.SIGSTOP)
        self.end(gate)
        eventually("it has answered", lambda: primary.sql(f"SELECT wait_event FROM pg_stat_activity WHERE pid = {backend}") == "ClientRead")
        os.kill(backend, signal.SIGSTOP)
        os.killpg(pooler.pid, signal.SIGCONT)
        self.assertEqual(listener.wait(30), 0)

        cart = primary.sql("SELECT oid::regclass FROM pg_class WHERE relname = 'cart'")
        delays_reset = primary.session(direct, f"NOTIFY news; BEGIN; LOCK {cart};")
        os.kill(backend, signal.SIGCONT)
        time.sleep(0.5)
        self.end(delays_reset)
        return client.communicate(timeout=60)

    def expect_own_answer_or_error(self, mode: str) -> None:
        output, errors = self.answer_after_a_listener(mode)
        self.assertEqual(output, b"" if errors else b"own\n", errors)

    def test_in_session_mode(self) -> None:
        self.expect_own_answer_or_error("Session")

    def test_in_transaction_mode(self) -> None:
        self.expect_own_answer_or_error("Transaction")


if __name__ == "__main__":
    main()
