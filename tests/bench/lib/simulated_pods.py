"""Answers the operator's polls in the name of simulated pods, as healthy and busy servers would.

The addresses of those pods become local ones of the cluster's own network namespace, in which scenes run.
"""
import json
import re
import resource
import selectors
import socket
import subprocess
import threading
import time
from typing import Any

from kube import Api, Watch

POD_RANGE = "100.64.0.0/14"
PATRONI, REDIS, REDIS_MEMBERS, BALANCER, EDGE, BROKER_METRICS, BROKER_MANAGEMENT = PORTS = 8008, 6379, 6382, 8404, 8405, 15692, 15672
QUEUE = "orders"
# Only these pods answer with something of their own: the names of members, an epoch, the queue that one broker leads.
NAMED = "scalableapp.dev/tier in (database,cdn,queue)"
# The operator reads few of HAProxy's metrics, but has to receive and search all of them.
OTHER_SERIES = 'haproxy_backend_other{proxy="other"} 0\n' * 400

UNLIMITED = {"delivery-limit": -1, "consumer-disconnected-timeout": 5000}
LIMITS = {f"{QUEUE}.dead": UNLIMITED, QUEUE: {
    **UNLIMITED, "dead-letter-exchange": "", "dead-letter-routing-key": f"{QUEUE}.dead", "dead-letter-strategy": "at-least-once",
    "overflow": "reject-publish", "delivery-limit": 20}}
# The management API's answers, by path.
MANAGEMENT: dict[str, Any] = {
    "/api/health/checks/alarms": {"status": "ok"},
    "/api/overview": {"rabbitmq_version": "4.3.5"},
    "/api/users/app/permissions": [{"vhost": "/", "configure": ".*", "write": ".*", "read": ".*"}],
    "/api/policies/%2F": [
        {"name": "scalableapp defaults", "pattern": ".*", "apply-to": "quorum_queues", "priority": -100, "definition": UNLIMITED},
        *({"name": name, "pattern": f"^{re.escape(name)}$", "apply-to": "queues", "priority": 0, "definition": limits}
          for name, limits in LIMITS.items())],
    **{f"/api/queues/%2F/{name}": {"type": "quorum", "policy": name, "effective_policy_definition": limits}
       for name, limits in LIMITS.items()}}


def answer(port: int, path: str, pod: dict[str, str]) -> str:
    """Positions, counters and backlogs move all the time, as under load."""
    tick = int(time.monotonic() * 10)
    if port == PATRONI and path == "/config":
        return "{}"  # With any other settings than its own, the operator would send a correction every second.
    if port == PATRONI:
        roles = [("leader", "running"), ("sync_standby", "streaming"), ("replica", "streaming")]
        return json.dumps({"members": [
            {"name": f"{pod['app']}-pg-{index}", "role": role, "state": state, "timeline": 1, "replay_lag": tick % 4096}
            for index, (role, state) in enumerate(roles)]})
    if port == REDIS_MEMBERS:
        return '{"named": [3, 0, 0], "primary": [1, 0, 0], "replicas": 2}'
    if port == BROKER_METRICS:
        leads = pod["name"].endswith("-0")
        return f'rabbitmq_detailed_queue_messages{{vhost="/",queue="{QUEUE}"}} {tick % 3}\n' if leads else ""
    if port == BROKER_MANAGEMENT:
        return json.dumps(MANAGEMENT.get(path.partition("?")[0], []))
    if path == "/usage":
        return json.dumps({"connections": tick % 100, "maxConnections": 32768})
    if port == BALANCER and path.startswith("/metrics"):
        return (f'{OTHER_SERIES}haproxy_frontend_http_responses_total{{proxy="public",code="2xx"}} {tick}\n'
                'haproxy_backend_active_servers{proxy="web"} 2\n')
    if port == BALANCER:
        return "reaches all busy\n"
    if path == "/tally/":
        counts = {"hit": tick, "miss": tick, "pass": tick, "fetched": tick, "stale": 0, "failed": 0}
        return json.dumps([{"name": name, "size": size} for name, size in counts.items()])
    return pod["epoch"]


class SimulatedPods:
    """Pods that are made from the start of the block answer until its end."""

    def __init__(self, api: Api) -> None:
        subprocess.run(["ip", "route", "replace", "local", POD_RANGE, "dev", "lo"], check=True)
        most_files = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
        resource.setrlimit(resource.RLIMIT_NOFILE, (most_files, most_files))
        self._pods: dict[str, dict[str, str]] = {}
        self._over = False
        self._sockets = selectors.DefaultSelector()
        for port in PORTS:
            self._sockets.register(socket.create_server(("", port), backlog=1024), selectors.EVENT_READ, self._accept)
        self._watch = Watch(api, "/api/v1/pods", self._note, NAMED)
        self._thread = threading.Thread(target=self._serve, daemon=True)
        self._thread.start()

    def _note(self, _: str, pod: dict[str, Any]) -> None:
        meta = pod["metadata"]
        self._pods[pod["status"].get("podIP", "")] = {
            "name": meta["name"], "app": meta["labels"]["scalableapp.dev/app"],
            "epoch": meta["annotations"].get("scalableapp.dev/epoch", "")}

    def _serve(self) -> None:
        while not self._over:
            for key, _ in self._sockets.select(0.2):
                key.data(key.fileobj)

    def _accept(self, server: socket.socket) -> None:
        self._sockets.register(server.accept()[0], selectors.EVENT_READ, self._answer)

    def _answer(self, client: socket.socket) -> None:
        try:
            if self._reply(client):
                return
        except (OSError, LookupError):
            pass  # The operator hung up, or it has seen the pod before this watch has. It polls again.
        self._sockets.unregister(client)
        client.close()

    def _reply(self, client: socket.socket) -> bool:
        """Whether the connection stays open. Patroni closes it, and so does Redis after QUIT."""
        address, port = client.getsockname()
        request = client.recv(65536)
        if port == REDIS:
            client.sendall(f"+OK\r\n$-1\r\nused_memory:{time.monotonic_ns() % 1000}\r\n+OK\r\n".encode())
            return False
        body = answer(port, request.split()[1].decode(), self._pods.get(address, {}))
        closing = "Connection: close\r\n" if port == PATRONI else ""
        client.sendall(f"HTTP/1.1 200 OK\r\n{closing}Content-Length: {len(body)}\r\n\r\n{body}".encode())
        return not closing

    def __enter__(self) -> "SimulatedPods":
        return self

    def __exit__(self, *_: object) -> None:
        self._over = True
        self._thread.join()
        self._watch.stop()
        for key in list(self._sockets.get_map().values()):
            key.fileobj.close()
        self._sockets.close()
