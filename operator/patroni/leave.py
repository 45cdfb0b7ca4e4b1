"""leave.py: the preStop hook of a member. A primary that is to stop hands its place over while it still serves: a drain, a
rolling change and a deleted pod cost a switchover and no failover."""
import base64
import http.client
import json
import os
import sys
import time

from scalableapp import contract

RETRY_SECONDS = 15  # of refusals
ENDPOINTS_SECONDS = 2  # until no node routes new connections to a terminating pod
CONFLICT = 409


def ask(method: str, path: str, body: dict[str, str] | None = None) -> tuple[int, str]:
    """A switchover has no timeout: the member ends its preparation within the pod's grace period."""
    login = os.environ["PATRONI_RESTAPI_USERNAME"] + ":" + os.environ["PATRONI_RESTAPI_PASSWORD"]
    connection = http.client.HTTPConnection(os.environ.get("SCALABLEAPP_LISTEN", "127.0.0.1"), 8008,
                                            timeout=None if path == "/switchover" else 30)
    connection.request(method, path, json.dumps(body) if body else None,
                       {"Authorization": "Basic " + base64.b64encode(login.encode()).decode(), contract.STOPPING_HEADER: "1"})
    answer = connection.getresponse()
    return answer.status, answer.read().decode(errors="replace")


def hand_over(name: str) -> None:
    """A drain evicts the primary as soon as the standby's pod is ready. Patroni refuses a switchover until it has made that
    standby synchronous, some seconds later, so retry while a standby is connected. Only the time between requests counts."""
    waited = 0.0
    while waited < RETRY_SECONDS:
        status, member = ask("GET", "/primary")
        if status != 200:
            return
        status, answer = ask("POST", "/switchover", {"leader": name})
        print("switchover:", status, answer)
        if status == 200 or not json.loads(member).get("replication"):
            return
        time.sleep(0.5)
        waited += 0 if status == CONFLICT else 0.5  # another caller's change is being prepared


def release_poolers() -> None:
    """Poolers keep their connections to a standby, and the reads on them would fail."""
    if ask("GET", "/replica")[0] != 200:
        return
    status, settings = ask("GET", "/config")
    if status == 200 and contract.member_settings(json.loads(settings)).poolers:
        time.sleep(ENDPOINTS_SECONDS)
        ask("POST", "/reconnect")


if __name__ == "__main__":
    try:
        release_poolers()
        hand_over(os.environ["PATRONI_NAME"])
    except OSError as problem:
        sys.exit(f"switchover: {problem}")
