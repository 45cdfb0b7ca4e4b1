"""The rows of tests/bench/capacity for the pooler and the Redis proxy. It needs the bundle and a network namespace of its own:

    tests/bundle/run build/dev/images ../bench/data_proxies.py REQUESTS CLIENTS"""
import contextlib
import os
import re
import socket
import statistics
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "bundle"))
from lab import HOSTS, Pod, eventually, sh  # noqa: E402
from pooler_test import URL, TwoPoolers  # noqa: E402

REQUESTS, CLIENTS = map(int, sys.argv[1:])
REDIS_PROXY = Path(__file__).resolve().parents[2] / "operator/plan/cache/haproxy.cfg"
PLAIN_HAPROXY = """global
    nbthread 1
    maxconn 4000
listen redis
    bind :7380
    timeout connect 1s
    timeout client 1h
    timeout server 1h
    server redis 127.0.0.1:6379
"""
PLAIN_PGBOUNCER = """[databases]
app = host=pg user=app password='it''s a secret'
[pgbouncer]
listen_addr = {}
listen_port = 5432
unix_socket_dir =
auth_type = any
pool_mode = transaction
default_pool_size = 5
log_connections = 0
log_disconnections = 0
"""
IDLE_CLIENTS = "import psycopg2, sys\nkept = [psycopg2.connect(sys.argv[1]) for _ in range(int(sys.argv[2]))]\nprint(flush=True)\ninput()"

# The proxy's name and process, what sends REQUESTS / 5 requests through it, and what keeps some idle clients connected.
Row = tuple[str, int, Callable[[], object], Callable[[], int]]


def cpu_seconds(pid: int) -> float:
    return int(Path(f"/proc/{pid}/schedstat").read_text().split()[0]) / 1e9


def kib(pid: int) -> int:
    return sum(map(int, re.findall(r"Pss_Anon: +(\d+)", Path(f"/proc/{pid}/smaps_rollup").read_text())))


def measure(rows: list[Row]) -> None:
    """The first row is the plain one. The rows take turns, so that other load on the machine affects them alike."""
    memory = []
    for _, pid, _, connect in rows:
        before = kib(pid)
        count = connect()
        time.sleep(0.5)
        memory.append(f"{(kib(pid) - before) / count:15.0f}" if count else "")
    costs: dict[str, list[float]] = {}
    for name, pid, load, _ in rows * 5:
        began = cpu_seconds(pid)
        load()
        costs.setdefault(name, []).append((cpu_seconds(pid) - began) * 1e6 / (REQUESTS // 5))
    medians = [statistics.median(one) for one in costs.values()]
    for name, cost, idle in zip(costs, medians, memory):
        print(f"{name:26}{cost:6.0f}{cost / medians[0]:7.1f}{idle}", file=sys.__stdout__, flush=True)


def pooler_rows(lab: TwoPoolers) -> list[Row]:
    """Clients of the pooler use TLS, as libpq does by default, and those of the plain PgBouncer cannot."""
    pid = int(sh("pgrep", "-P", str(lab.processes[0].pid), "-f", "pgbouncer.ini$"))
    command = Path(f"/proc/{pid}/cmdline").read_text().split("\0")[:-2]
    pod = Pod(lab, "plain", HOSTS["source"])
    plain = pod.start(*command, pod.write("plain.ini", PLAIN_PGBOUNCER.format(pod.address)))
    script = pod.write("select.sql", "SELECT 1;")

    def row(name: str, process: int, url: str) -> Row:
        def connect() -> int:
            count = min(CLIENTS, 70)  # of the 100 that these poolers admit
            clients = lab.start(lab.python, "-I", "-c", IDLE_CLIENTS, url, str(count), stdin=subprocess.PIPE, stdout=subprocess.PIPE)
            assert clients.stdout and clients.stdout.readline()
            return count

        eventually("it answers", lambda: pod.run("psql", url, "-c", "SELECT").returncode == 0)
        return name, process, lambda: sh("pgbench", "-n", "-c4", f"-t{REQUESTS // 20}", "-f", script, url, **pod.options()), connect

    return [row("PgBouncer, plain", plain.pid, "postgresql://app@source/app"), row("pooler", pid, URL)]


def redis_rows(lab: TwoPoolers) -> list[Row]:
    """One Redis and one sentinel stand for all three members."""
    pod = Pod(lab, "redis")
    quiet = ("--requirepass", "secret", "--logfile", os.devnull)
    pod.start("redis-server", "--save", "", *quiet)
    os.chmod(pod.write("sentinel.conf", "sentinel monitor set 127.0.0.1 6379 1\nsentinel auth-pass set secret\n"), 0o666)
    pod.start("redis-server", pod.path("sentinel.conf"), "--sentinel", *quiet)
    pod.environment.update({f"MEMBER{number}": "127.0.0.1" for number in range(3)}, SET="set", CHECK_USER="default",
                           CHECK_PASSWORD="secret", CHECK_TIMEOUT="5s", REDISCLI_AUTH="secret")

    def row(name: str, config: str, port: int) -> Row:
        def connect() -> int:
            for _ in range(CLIENTS):
                client = lab.enterContext(socket.create_connection(("127.0.0.1", port)))
                client.sendall(b"AUTH secret\r\n")
                assert client.recv(64) == b"+OK\r\n"
            return CLIENTS

        proxy = pod.start("/usr/sbin/haproxy", "-db", "-q", "-f", pod.write(f"{port}.cfg", config))
        time.sleep(3)  # until its checks have found the sentinel
        eventually("it answers", lambda: pod.run("redis-cli", "-p", str(port), "ping").stdout == "PONG\n")
        return name, proxy.pid, lambda: sh("redis-benchmark", "-p", str(port), "-a", "secret", "-t", "get", "-c", "8",
                                           "-n", str(REQUESTS // 5)), connect

    return [row("HAProxy for Redis, plain", PLAIN_HAPROXY, 7380), row("Redis proxy", REDIS_PROXY.read_text(), 6380)]


with contextlib.ExitStack() as stack:
    servers = TwoPoolers()
    stack.callback(servers.doCleanups)
    servers.setUp()
    measure(pooler_rows(servers))
    measure(redis_rows(servers))
