"""The leader lock, with Patroni's own Kubernetes store against the API server in memory."""
import json
import subprocess
import time
import unittest
from typing import Any

from api_in_memory import ADAPT_CLIENT, ApiLab
from lab import eventually

UNMIRRORED = "kubectl.kubernetes.io/last-applied-configuration"
TTL = 4
# A member that runs one expression for each line of its input.
MEMBER = ADAPT_CLIENT + """
import json, sys
from patroni.dcs.kubernetes import Kubernetes, ObjectCache
from patroni.postgresql.mpp import get_mpp
from scalableapp import quiet_lock

name, ttl = sys.argv[1:]
quiet_lock.install(Kubernetes, ObjectCache)
store = Kubernetes({"scope": "pg-rw", "name": name, "namespace": "default", "labels": {}, "use_endpoints": True, "retry_timeout": 3,
                    "loop_wait": 1, "ttl": int(ttl), "pod_ip": "127.0.1.1", "context": CONTEXT}, get_mpp({}))
store._should_create_config_service = False
store.touch_member({"role": "replica", "state": "running"})
for line in sys.stdin:
    cluster = store.get_cluster()
    print(json.dumps(eval(line)), flush=True)
"""


class Member:
    def __init__(self, lab: "Lock", name: str) -> None:
        self.process = lab.start(lab.python, "-I", "-c", MEMBER.replace("CONTEXT", repr(lab.context)), name, str(TTL),
                                 stdin=subprocess.PIPE, stdout=subprocess.PIPE, env={"KUBECONFIG": lab.kubeconfig})
        lab.addCleanup(self.process.communicate)

    def ask(self, expression: str) -> Any:
        assert self.process.stdin and self.process.stdout
        self.process.stdin.write(expression.encode() + b"\n")
        self.process.stdin.flush()
        return json.loads(self.process.stdout.readline())

    def leader(self) -> str:
        return str(self.ask("cluster.leader and cluster.leader.name or ''"))

    def renew(self, position: int) -> bool:
        return bool(self.ask(f"store.update_leader(cluster, {position}, {{'slot': {position}}})"))


class Lock(ApiLab):
    def setUp(self) -> None:
        super().setUp()
        for name in ("pg-0", "pg-1"):
            self.add_pod(name)
        self.first, self.second = Member(self, "pg-0"), Member(self, "pg-1")
        eventually("both have started", lambda: self.first.ask("[one.state for one in cluster.members]") == ["running"] * 2)
        self.assertTrue(self.first.ask("store.attempt_to_acquire_leader()"))
        self.position = 100
        self.assertTrue(self.first.renew(self.position))

    def mirrored(self) -> Any:
        """What Kubernetes copies to the EndpointSlice."""
        lock = self.call("endpoints/pg-rw")
        lock["metadata"]["annotations"].pop(UNMIRRORED, None)
        return {**lock["metadata"]["annotations"], "labels": lock["metadata"]["labels"], "subsets": lock["subsets"]}

    def keep_lock(self, leader: Member, name: str, *others: Member) -> None:
        """For longer than its life, with a write at each renewal."""
        for one in others:
            eventually("it sees the leader", lambda: leader.renew(self.position) and one.leader() == name)
        end = time.monotonic() + TTL + 1
        while time.monotonic() < end:
            self.position += 1
            self.assertTrue(leader.renew(self.position))
            self.assertEqual([one.leader() for one in others], [name] * len(others))
            time.sleep(0.2)
        for one in others:
            eventually("it has the position", lambda: one.ask("cluster.status[:2]") == [self.position, {"slot": self.position}])

    def test_renewals_change_nothing_that_is_mirrored_and_the_lock_still_expires(self) -> None:
        before = self.mirrored()
        self.keep_lock(self.first, "pg-0", self.second)
        self.assertEqual(self.mirrored(), before)
        late = Member(self, "pg-1")
        self.assertEqual(late.ask("cluster.status.last_lsn"), self.position)  # from a list, not from the watch
        eventually("it has expired", lambda: self.second.leader() == "")
        self.assertTrue(self.second.ask("store.attempt_to_acquire_leader()"))
        self.assertFalse(self.first.renew(self.position + 1))
        self.assertEqual((self.mirrored()["leader"], self.mirrored()["optime"]), ("pg-1", str(self.position)))

    def test_a_release_leaves_the_last_position_and_an_upgrade_leaves_none(self) -> None:
        self.assertTrue(self.first.renew(500))
        renewed = self.call("endpoints/pg-rw")["metadata"]["annotations"]
        self.assertTrue(self.first.ask("bool(store.delete_leader(cluster.leader))"))
        self.assertEqual(self.call("endpoints/pg-rw")["metadata"]["annotations"]["optime"], "500")
        cleared = {**renewed, **dict.fromkeys(("leader", "optime", "slots"))}  # as upgrade/switch.py does after a crash
        self.call("endpoints/pg-rw", {"metadata": {"annotations": cleared}}, "PATCH")
        eventually("no position is left", lambda: self.second.ask("[cluster.status.last_lsn, cluster.leader.name]") == [0, ""])


if __name__ == "__main__":
    unittest.main()
