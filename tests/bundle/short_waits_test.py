"""Patroni's fixed sleeps end when what they wait for has happened. tests/bench/database measures what that gains."""
import json
import re
import urllib.request
from typing import Any

from lab import Lab, Pod
from member_lab import MEMBER, Member, MemberLab, main, planned_members

# Logs the methods of Patroni in which a long sleep really takes place.
LOG_SLEEPS = """
import time, traceback
def logged(seconds, sleep=time.sleep):
    if seconds >= 1:
        print("SLEEP", *(frame.name for frame in traceback.extract_stack()), flush=True)
    sleep(seconds)
time.sleep = logged
"""
SILENT_NODE = """
import socket, types
from scalableapp import short_waits
from scalableapp.wiring import PatroniRequest

class Ha:
    def __init__(self, is_unlocked):
        self.cluster = types.SimpleNamespace(is_unlocked=lambda: is_unlocked, sync=types.SimpleNamespace(leader="old"))

short_waits.limit_connecting_to_lost_leader(Ha, PatroniRequest)
server = socket.create_server(("127.0.0.1", 8008), backlog=0)
fills_backlog, result = socket.create_connection(("127.0.0.1", 8008)), []
for is_unlocked, name in ((True, "old"), (True, "standby"), (False, "old")):
    Ha(is_unlocked)
    try:
        PatroniRequest({})(types.SimpleNamespace(name=name, get_endpoint_url=lambda _: "http://127.0.0.1:8008/"), timeout=2, retries=0)
    except Exception as error:
        result.append(str(error))
"""


class Logging(Member):
    def prepare(self, _config: dict[str, Any]) -> str:
        return LOG_SLEEPS + MEMBER


class InASwitchover(MemberLab):
    def test_no_step_sleeps_for_a_second(self) -> None:
        self.name_user()
        self.members = [Logging(self, number, config) for number, config in enumerate(planned_members({"database": {"replicas": 1}}))]
        old, new = self.await_whole()
        old.sql("CREATE TABLE orders AS SELECT 7")
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(self.url + "/default/endpoints?watch=true") as events:
            self.assertEqual(old.status_of("/switchover", {"leader": old.name}), 200)
            locks = (one for one in (json.loads(line)["object"] for line in events) if one["metadata"]["name"] == "shop-pg-rw")
            released = next(one for one in locks if not one["metadata"]["annotations"].get("leader"))
        self.assertEqual(released["subsets"][0]["addresses"][0]["ip"], new.address, "the Service changes only once")
        self.assertEqual((self.await_whole()[0], new.sql("TABLE orders")), (new, "7"))
        for member in (old, new):
            self.assertIn("SLEEP", member.read("log"))
            self.assertNotRegex(member.read("log"), "SLEEP.* (wait_for_(port|startup)|_wait_promote|demote (patched sleep|logged))")


class InAnElection(Lab):
    def test_only_the_node_whose_lock_has_expired_gets_less_time(self) -> None:
        self.assertEqual(re.findall(r"connect timeout=([\d.]+)", str(Pod(self, "pg").evaluate(SILENT_NODE))), ["0.5", "2", "2"])


if __name__ == "__main__":
    main()
