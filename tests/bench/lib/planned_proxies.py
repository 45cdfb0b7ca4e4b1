"""Runs the load balancer or the edge that `plan` prints on loopback, and sends it clients.

Only ports, folders and the web pods' addresses differ from a pod. SCALABLEAPP_HAPROXY and SCALABLEAPP_NGINX choose the programs.
"""
import collections
import contextlib
import http.client
import json
import os
import re
import resource
import select
import signal
import socket
import struct
import subprocess
import sys
import tempfile
import time
from pathlib import Path

HAPROXY = os.environ.get("SCALABLEAPP_HAPROXY", "/usr/sbin/haproxy")
NGINX = os.environ.get("SCALABLEAPP_NGINX", "/usr/sbin/nginx")
FILES = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
UPGRADE = "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\nSec-WebSocket-Version: 13\r\n"
resource.setrlimit(resource.RLIMIT_NOFILE, (FILES, FILES))
signal.signal(signal.SIGTERM, signal.default_int_handler)  # so that the proxies are stopped


def wait_for(what, holds, seconds=60):
    deadline = time.monotonic() + seconds
    while not holds():
        if time.monotonic() > deadline:
            raise TimeoutError(f"not within {seconds} s: {what}")
        time.sleep(0.05)


def get(port, path, seconds=20):
    """The status and the body. The status is 0 if there is no response."""
    try:
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port, timeout=seconds)) as connection:
            connection.request("GET", path)
            response = connection.getresponse()
            return response.status, response.read()
    except (OSError, http.client.HTTPException):
        return 0, b""


def request(path, headers=""):
    return f"GET {path} HTTP/1.1\r\nHost: shop\r\nUser-Agent: capacity\r\n{headers}\r\n".encode()


def balancer_spec(memory=None, **rest):
    return {"loadBalancer": {"algorithm": "RoundRobin", **resources(memory)}, **rest}


def edge_spec(memory=None, **rest):
    return {"cdn": {"paths": [{"match": "/static/*", "ttlSeconds": 600}], **resources(memory), **rest}}


def resources(memory):
    return {"resources": {"limits": {"memory": f"{memory}Mi"}}} if memory else {}


@contextlib.contextmanager
def web_stub():
    with subprocess.Popen([sys.executable, Path(__file__).with_name("web_stub.py")], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as stub:
        yield int(stub.stdout.readline())


def planned_pod(plugin, spec, name=None):
    app = {"apiVersion": "scalableapp.dev/v1alpha1", "kind": "ScalableApp", "metadata": {"name": "shop", "namespace": "ns"},
           "spec": {**spec, "web": {"image": "shop:1", **spec.get("web", {})}}}
    items = json.loads(subprocess.check_output([plugin, "plan", "-f", "-", "-o", "json"], input=json.dumps(app).encode()))["items"]
    name = name or ("shop-edge" if "cdn" in spec else "shop-lb")
    return next(item["spec"]["template"] for item in items if (item["kind"], item["metadata"]["name"]) == ("Deployment", name))


class Proxy(contextlib.ExitStack):
    """The edge of a spec that has one, or else its load balancer. `edit` changes the configuration, and `files` limits open files."""

    def __init__(self, plugin, spec, web_ports, edit=str, files=FILES, name=None):
        super().__init__()
        try:
            self.folder = Path(self.enter_context(tempfile.TemporaryDirectory()))
            self.port, self.admin, self.web_ports = self.own_port(), self.own_port(), web_ports
            pod = planned_pod(plugin, spec, name)
            self.write_volumes(pod, edit)
            self.start(f"ulimit -n {files}\n" + self.localized(pod["spec"]["containers"][0]["command"][-1]))
            wait_for("a ready proxy", lambda: self.is_ready("/healthz" if "cdn" in spec and name != "shop-lb" else "/readyz"))
        except BaseException:
            self.close()
            raise

    def own_port(self):
        holder = self.enter_context(socket.socket())
        holder.bind(("127.0.0.1", 0))
        for option in (socket.SO_REUSEADDR, socket.SO_REUSEPORT):
            holder.setsockopt(socket.SOL_SOCKET, option, 1)
        return holder.getsockname()[1]

    def localized(self, text):
        servers = "".join(rf"    server \g<1>{number} 127.0.0.1:{port}\n" for number, port in enumerate(self.web_ports))
        for pattern, replacement in (
                (r"/tmp\b|/etc/scalableapp|/var/cache/edge|/etc/resolv.conf|/proc/net/if_inet6", rf"{self.folder}\g<0>"),
                (r"(bind|listen) :?8080\b", rf"\1 127.0.0.1:{self.port}"), (r"(bind|listen) :?840[45]\b", rf"\1 127.0.0.1:{self.admin}"),
                (r"abns@", f"abns@{self.port}-"), (r"    server-template (\S+) .*\n", servers), (r" init-addr none resolvers cluster", ""),
                (r"shop-origin\.ns\.svc\.cluster\.local", "127.0.0.1"), (r"getent hosts", "echo 127.0.0.1"),
                (r"(edge_origin|\$address|127\.0\.0\.1):80\b", rf"\1:{self.web_ports[0]}"), (r"worker_rlimit_nofile \d+;", ""),
                (r"\bhaproxy(?= -)", HAPROXY), (r"\bnginx(?= -)", NGINX), (r"/dev/termination-log", f"{self.folder}/termination-log")):
            text = re.sub(pattern, replacement, text)
        return text

    def write_volumes(self, pod, edit):
        places = {mount["name"]: self.folder / mount["mountPath"][1:] for mount in pod["spec"]["containers"][0]["volumeMounts"]}
        for volume in pod["spec"]["volumes"]:
            (places[volume["name"]] / "..data").mkdir(parents=True)
            for item in volume.get("downwardAPI", {}).get("items", []):
                text = pod["metadata"]["annotations"].get(item["fieldRef"]["fieldPath"].split("'")[1], "")
                is_config = item["path"] in ("haproxy.cfg", "nginx.conf")
                (places[volume["name"]] / item["path"]).write_text(self.localized(edit(text) if is_config else text))
        (self.folder / "etc/resolv.conf").write_text("nameserver 127.0.0.1\n")
        # Under root, the workers of nginx are another user.
        for path in (self.folder, *self.folder.rglob("*")):
            path.chmod(0o777)

    def start(self, script):
        with open(self.folder / "log", "w") as log:
            self.process = subprocess.Popen(["sh", "-c", script], stdout=log, stderr=log, process_group=0, umask=0)
        self.callback(self.stop)

    def stop(self):
        with contextlib.suppress(ProcessLookupError):
            os.killpg(self.process.pid, signal.SIGKILL)
        self.process.wait()

    def is_ready(self, path):
        if self.process.poll() is not None:
            raise RuntimeError({path.name: path.read_text() for path in self.folder.glob("*log")})
        return get(self.admin, path)[0] == 200

    def usage(self):
        return json.loads(get(self.admin, "/usage")[1])

    def proc_files(self, name):
        pid = self.process.pid
        for one in (pid, *Path(f"/proc/{pid}/task/{pid}/children").read_text().split()):
            with contextlib.suppress(OSError):
                yield Path(f"/proc/{one}/{name}").read_text()

    def cpu_seconds(self):
        return sum(int(text.split()[0]) for text in self.proc_files("schedstat")) / 1e9

    def kib(self):
        """Without the kernel's memory for sockets."""
        return sum(int(size) for text in self.proc_files("smaps_rollup") for size in re.findall(r"Pss_(?:Anon|Shmem): +(\d+)", text))

    def connect(self, count, slow=False):
        clients = [self.enter_context(socket.socket()) for _ in range(count)]
        for client in clients:
            client.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
            if slow:
                # With the segments of loopback, the kernel would take megabytes off the proxy.
                client.setsockopt(socket.IPPROTO_TCP, socket.TCP_MAXSEG, 1400)
                client.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4096)
            client.settimeout(60)
            client.connect(("127.0.0.1", self.port))
        return clients


def status_at(client):
    """Reads a response, but not the body of a large one. 0: the connection was closed."""
    received = b""
    with contextlib.suppress(ConnectionError):
        while part := client.recv(4096):
            received += part
            head, end, body = received.partition(b"\r\n\r\n")
            length = re.search(rb"(?i)content-length: (\d{1,4})\b", head)
            if end and len(body) >= (int(length[1]) if length else 0):
                return int(head[9:12])
    return 0


def send(clients, path, headers=""):
    """`{}` in the path is the client's number."""
    for number, client in enumerate(clients):
        client.sendall(request(path.format(number), headers))


def statuses(clients):
    return collections.Counter(map(status_at, clients))


def ask(clients, path, headers=""):
    send(clients, path, headers)
    return statuses(clients)


def answered(clients):
    poll = select.poll()
    for client in clients:
        poll.register(client, select.POLLIN)
    return len(poll.poll(0))


def echoes(client, size):
    client.sendall(b"x" * size)
    while size and (part := client.recv(size)):
        size -= len(part)
    return size == 0
