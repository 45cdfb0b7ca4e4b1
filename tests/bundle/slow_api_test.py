"""Whole members under a ledger, with an API server that carries out their writes after they have given up on them."""
import contextlib
import pathlib
import re
import socket
import threading
import time
import urllib.parse
from collections.abc import Callable

import member_lab
from gray_test import Gray
from lab import eventually
from member_lab import Member

LOCK = "endpoints/shop-pg-rw"


class Relay:
    """Passes requests to the API server, also those whose client has left. `before_write` gets each PATCH, and may block."""

    def __init__(self, listener: socket.socket, api_port: int) -> None:
        self._listener, self._api_port = listener, api_port
        self.before_write: Callable[[bytes], object] = lambda _: None
        threading.Thread(target=self._accept, daemon=True).start()

    def _accept(self) -> None:
        with contextlib.suppress(OSError):
            while True:
                threading.Thread(target=self._pass_requests, args=(self._listener.accept()[0],), daemon=True).start()

    def _pass_requests(self, client: socket.socket) -> None:
        with (contextlib.suppress(OSError), client, client.makefile("rb") as incoming,
              socket.create_connection(("127.0.0.1", self._api_port)) as server):
            answers = threading.Thread(target=self._pass_answers, args=(server, client), daemon=True)
            answers.start()
            request = b""
            for line in incoming:
                request += line
                if line == b"\r\n":
                    if length := re.search(rb"(?i)content-length: (\d+)", request):
                        request += incoming.read(int(length[1]))
                    if request.startswith(b"PATCH"):
                        self.before_write(request)
                    server.sendall(request)
                    request = b""
            server.shutdown(socket.SHUT_WR)
            answers.join()

    @staticmethod
    def _pass_answers(server: socket.socket, client: socket.socket) -> None:
        with contextlib.suppress(OSError):
            while answer := server.recv(1 << 16):
                client.sendall(answer)
            client.shutdown(socket.SHUT_WR)


class SlowApi(Gray):
    def setUp(self) -> None:
        super().setUp()
        listener, port = self.enterContext(socket.create_server(("127.0.0.1", 0))), urllib.parse.urlsplit(self.url).port or 0
        self.relay = Relay(listener, port)
        kubeconfig = pathlib.Path(self.kubeconfig)
        kubeconfig.write_text(kubeconfig.read_text().replace(f":{port}", f":{listener.getsockname()[1]}"))

    def expect_no_demotion(self, primary: Member) -> None:
        earlier = len(primary.read("log"))
        eventually("it renews the lock", lambda: re.search("(?i)the leader with the lock|demot", primary.read("log")[earlier:]))
        self.assertEqual(re.findall("(?i).*demot.*", primary.read("log")), [])
        self.await_writes()


class LateRenewal(SlowApi):
    def delay_a_renewal(self, primary: Member) -> bool:
        """True if it has conflicted with its repetition. Patroni waits at random before that, and may give up instead."""
        is_held, is_repeated = threading.Event(), threading.Event()
        too_late = threading.Timer(2.1, lambda: None)  # Patroni needs one of its three seconds to read the lock again

        def until_its_repetition(request: bytes) -> None:
            if f"{LOCK} ".encode() not in request or is_repeated.is_set():
                return
            if is_held.is_set():
                is_repeated.set()
                time.sleep(0.1)
                too_late.join()
            else:
                too_late.start()
                is_held.set()
                is_repeated.wait()

        earlier = len(primary.read("log"))
        self.relay.before_write = until_its_repetition
        self.assertTrue(is_repeated.wait(60))
        self.expect_no_demotion(primary)
        return re.findall("Concurrent update|Error communicating with DCS", primary.read("log")[earlier:])[:1] == ["Concurrent update"]

    def test_a_primary_outlives_its_own_late_renewal_and_yields_to_another_holder(self) -> None:
        primary, standby = self.begin(replicas=1)
        eventually("the failsafe check has the standby", lambda: standby.name in self.annotations(LOCK)["failsafe"])
        eventually("a renewal conflicts with itself", lambda: self.delay_a_renewal(primary))

        def after_a_takeover(request: bytes) -> None:
            if f"{LOCK} ".encode() in request:
                self.relay.before_write = lambda _: None
                self.call(LOCK, {"metadata": {"annotations": {"leader": standby.name}}}, "PATCH")

        self.relay.before_write = after_a_takeover
        eventually("it steps down", lambda: "Demoting self" in primary.read("log"))
        self.expect_takeover(standby)


class Stalls(SlowApi):
    def test_no_stall_stops_a_primary_until_it_is_also_cut_off(self) -> None:
        primary, synchronous, other = self.begin()
        eventually("the failsafe check has both", lambda: all(one.name in self.annotations(LOCK)["failsafe"] for one in self.members))
        flows = threading.Event()
        self.addCleanup(flows.set)
        self.relay.before_write = lambda _: flows.wait()
        for seconds in (3, 6, 13, 14):  # the lock lasts for 10
            flows.clear()
            time.sleep(seconds)
            flows.set()
            self.expect_no_demotion(primary)

        def with_a_conflict(request: bytes) -> None:
            if re.search(f'(?s){LOCK} .*"leader\\W+{primary.name}'.encode(), request):
                self.call(LOCK, {"metadata": {"annotations": {"touched": str(time.monotonic())}}}, "PATCH")

        self.relay.before_write = with_a_conflict
        self.expect_leading(primary, seconds=15)
        self.assertNotIn("Demoting self", primary.read("log"))
        self.isolate(primary)
        eventually("a standby takes the lock", lambda: self.leader() in (synchronous, other))
        self.assertNotEqual(primary.run("psql", "-h", primary.folder, "-U", "postgres", "-Atc", "SELECT pg_is_in_recovery()").stdout, "f\n")
        self.expect_takeover(synchronous)


if __name__ == "__main__":
    member_lab.main()
