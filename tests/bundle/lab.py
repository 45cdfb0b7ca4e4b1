"""Stand-ins for pods: each has a loopback address, a host name and folders of its own, and runs as a user without rights."""
import contextlib
import glob
import json
import os
import pickle
import re
import shutil
import socket
import subprocess
import tempfile
import threading
import time
import unittest
import urllib.request
from collections.abc import Callable
from typing import Any

from scalableapp import contract

USER = 65534
POSTGRES = max(glob.glob("/usr/lib/postgresql/*/bin"))
HOSTS = {"pg": "127.0.1.1", "pg-0.pg": "127.0.1.1", "backup": "127.0.1.2", "pooler": "127.0.1.3", "s3": "127.0.1.4",
         "source": "127.0.1.5", "pg-s1": "127.0.1.6", "pg-s2": "127.0.1.7", "pooler-2": "127.0.1.8", "gcs": "127.0.1.9",
         "shopdata.blob": "127.0.1.10"}


def sh(*words: str, **options: Any) -> str:
    result = subprocess.run(words, capture_output=True, text=True, check=False, **options)
    if result.returncode != 0:
        raise AssertionError(f"{words[0]}: {result.stderr}")
    return result.stdout.strip()


def eventually(what: str, check: Callable[[], Any], seconds: float = 120) -> Any:
    deadline = time.monotonic() + seconds
    while time.monotonic() < deadline:
        try:
            if value := check():
                return value
        except OSError:
            pass
        time.sleep(0.1)
    raise AssertionError("waited in vain until " + what)


def get(host: str, path: str) -> Any:
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(f"http://{host}:8008{path}", timeout=10) as answer:
        return json.load(answer)


def serve_as_service(lab: "Lab", address: str, endpoint: Callable[[], str]) -> None:
    """Relays each connection to PostgreSQL's port to the address that `endpoint` returns for it. A LookupError refuses it."""
    def relay(source: socket.socket, target: socket.socket) -> None:
        with contextlib.suppress(OSError):
            while data := source.recv(65536):
                target.sendall(data)
        with contextlib.suppress(OSError):
            target.shutdown(socket.SHUT_WR)

    def connect(client: socket.socket) -> None:
        with contextlib.suppress(OSError, LookupError), client, socket.create_connection((endpoint(), 5432)) as server:
            answers = threading.Thread(target=relay, args=(server, client), daemon=True)
            answers.start()
            relay(client, server)
            answers.join()

    def accept(listener: socket.socket) -> None:
        with contextlib.suppress(OSError):
            while True:
                threading.Thread(target=connect, args=(listener.accept()[0],), daemon=True).start()

    listener = lab.enterContext(socket.create_server((address, 5432)))
    lab.addCleanup(listener.shutdown, socket.SHUT_RDWR)  # ends the wait in accept
    threading.Thread(target=accept, args=(listener,), daemon=True).start()


class Pod:
    def __init__(self, lab: "Lab", name: str, address: str = "127.0.0.1") -> None:
        self.lab, self.folder, self.address = lab, os.path.join(lab.folder, name), address
        self.data = self.path("pgdata")
        os.mkdir(self.folder)
        os.chown(self.folder, USER, USER)
        self.environment = {"PATH": POSTGRES + ":/usr/bin:/bin", "LC_ALL": "C.UTF-8", "AGENT_PASSWORD": "agent-password",
                            "REPLICATION_PASSWORD": "replication-password",
                            "SCALABLEAPP_MOUNTS": self.path("mounts"), "SCALABLEAPP_WORK": self.path("work"),
                            "SCALABLEAPP_TERMINATION_LOG": self.path("last-words"), "SCALABLEAPP_SOCKETS": self.folder,
                            "SCALABLEAPP_LISTEN": address, "RESOLV_MULTI": "on"}
        self.mount("ca", lab.authority)

    def path(self, name: str) -> str:
        return os.path.join(self.folder, name)

    def write(self, name: str, content: str | bytes) -> str:
        os.makedirs(os.path.dirname(self.path(name)), exist_ok=True)
        with open(self.path(name + ".new"), "wb") as file:
            file.write(content.encode() if isinstance(content, str) else content)
        os.replace(self.path(name + ".new"), self.path(name))
        return self.path(name)

    def read(self, name: str) -> str:
        with open(self.path(name), encoding="utf-8") as file:
            return file.read()

    def mount(self, name: str, secret: dict[str, Any]) -> None:
        for key, value in secret.items():
            self.write(f"mounts/{name}/{key}", value)

    def options(self) -> dict[str, Any]:
        return {"env": self.environment, "user": USER, "group": USER, "extra_groups": [], "cwd": self.folder}

    def start(self, *words: str) -> "subprocess.Popen[bytes]":
        return self.lab.start(*words, **self.options())

    def run(self, *words: str) -> "subprocess.CompletedProcess[str]":
        return subprocess.run(words, capture_output=True, text=True, check=False, timeout=300, **self.options())

    def module(self, name: str, settings: contract.Settings | dict[str, Any]) -> list[str]:
        return [self.lab.python, "-I", "-m", name, self.write("settings.json", json.dumps(contract.encode(settings)))]

    def evaluate(self, code: str, *values: Any) -> Any:
        """Runs code with the bundle's Python. It has `values`, and sets `result`, which returns as the operator would see it."""
        program = ("import json, pickle, sys\nfrom scalableapp import contract\nvalues = pickle.loads(bytes.fromhex(sys.argv[1]))\n"
                   f"result = None\n{code}\nprint(json.dumps(contract.encode(result)))")
        return json.loads(sh(self.lab.python, "-I", "-c", program, pickle.dumps(values).hex(), **self.options()).split("\n")[-1])

    def initdb(self) -> None:
        sh("initdb", "-U", "postgres", "--no-sync", "-k", "--auth-local=trust", "--auth-host=scram-sha-256", self.data, **self.options())

    def start_postgres(self, *settings: str) -> None:
        options = [f"listen_addresses={self.address}", f"unix_socket_directories={self.folder}", "fsync=off", *settings]
        command = ["postgres", "-D", self.data, *("--" + option for option in options)]
        # As a member starts it, except that a test's output gets only the errors' first lines.
        logged = 'exec "$@" 2> >("$0" -I -m scalableapp.server_log 2>&1 | grep --line-buffered -E "(ERROR|FATAL|PANIC):" >&2)'
        self.server = self.start("bash", "-c", logged, self.lab.python, *command)
        eventually("PostgreSQL accepts connections", lambda: self.run("pg_isready", "-h", self.folder, "-U", "postgres").returncode == 0)

    def stop_postgres(self) -> None:
        sh("pg_ctl", "stop", "-D", self.data, **self.options())
        self.server.wait()

    def sql(self, *commands: str, database: str = "app", user: str = "postgres") -> str:
        return sh("psql", "-h", self.folder, "-U", user, "-d", database, "-vON_ERROR_STOP=1", "-Atq", *("-c" + one for one in commands),
                  **self.options())

    def session(self, url: str, text: str) -> "subprocess.Popen[bytes]":
        """A client that has run `text`, and stays connected."""
        client = self.lab.start("psql", url, "-Atq", stdin=subprocess.PIPE, stdout=subprocess.PIPE, **self.options())
        assert client.stdin and client.stdout
        client.stdin.write(text.encode() + b"\n\\echo there\n")
        client.stdin.flush()
        while client.stdout.readline() not in (b"there\n", b""):
            pass
        return client

    def schema_of(self, database: str) -> list[str]:
        dump = sh("pg_dump", "--schema-only", "--no-owner", "--no-privileges", "--no-publications", "--exclude-schema=scalableapp",
                  "--exclude-schema=scalableapp_shared", "-h", self.folder, "-U", "postgres", database, **self.options())
        # A restore on PostgreSQL 18 adds a number to a NOT NULL constraint's default name if another table uses that name.
        dump = re.sub(r"CONSTRAINT \w+_not_null\d* ", "", dump)
        return sorted(line.rstrip(",") for line in dump.split("\n") if line and not line.startswith(("--", "\\")))

    def create_database(self, *settings: str) -> None:
        self.initdb()
        sh("sh", "-c", "echo 'host all all all scram-sha-256' >>pgdata/pg_hba.conf", **self.options())
        self.start_postgres(*settings)
        self.sql("CREATE ROLE app LOGIN PASSWORD 'it''s a secret'", "CREATE DATABASE app OWNER app", database="postgres")


class Lab(unittest.TestCase):
    """Started by tests/bundle/run, whose PID namespace ends whatever is left."""
    maxDiff = None

    def setUp(self) -> None:
        self.folder = tempfile.mkdtemp()
        self.addCleanup(shutil.rmtree, self.folder, ignore_errors=True)
        os.chmod(self.folder, 0o755)
        self.bundle = os.path.join(self.folder, "patroni")
        os.mkdir(self.bundle)
        self.bind(os.environ["BUNDLE"], self.bundle)
        self.python = os.path.join(self.bundle, "bin", "python3")
        sh("ip", "link", "set", "lo", "up")
        with open(os.path.join(self.folder, "hosts"), "w", encoding="ascii") as file:
            file.writelines(f"{address} {name}\n" for name, address in {"localhost": "127.0.0.1", **HOSTS}.items())
            file.writelines(f"{HOSTS[name]} poolers\n" for name in ("pooler", "pooler-2"))  # the headless Service
        sh("mount", "--bind", file.name, "/etc/hosts")
        self.addCleanup(sh, "umount", "/etc/hosts")
        sh("mount", "-t", "tmpfs", "none", "/etc/ssl/certs")  # the bundle's image has none
        self.authority = dict(zip(("ca.key", "ca.crt"), self.self_signed("ca")))

    def bind(self, source: str, target: str) -> None:
        sh("mount", "--bind", "--read-only", source, target)
        self.addCleanup(sh, "umount", "--lazy", target)

    def add_extension(self, name: str, script: str) -> None:
        """One that only a superuser may create."""
        installed = sh(os.path.join(POSTGRES, "pg_config"), "--sharedir") + "/extension"
        both = shutil.copytree(installed, os.path.join(self.folder, "extensions-with-" + name))
        for file, text in ((name + ".control", "default_version = '1'\nrelocatable = true\n"), (name + "--1.sql", script)):
            with open(os.path.join(both, file), "w", encoding="utf-8") as opened:
                opened.write(text)
        self.bind(both, installed)

    def self_signed(self, name: str) -> tuple[str, str]:
        pem = sh("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-noenc", "-keyout", "-",
                 "-subj", "/CN=" + name, "-addext", "subjectAltName=DNS:" + name, "-addext", "keyUsage=digitalSignature,keyCertSign")
        key, begin, certificate = pem.partition("-----BEGIN CERTIFICATE")
        return key, begin + certificate + "\n"

    def start(self, *words: str, **options: Any) -> "subprocess.Popen[bytes]":
        process = subprocess.Popen(words, start_new_session=True, **options)
        self.addCleanup(self.end, process)
        return process

    @staticmethod
    def end(process: "subprocess.Popen[bytes]") -> None:
        if process.poll() is None:
            os.killpg(process.pid, 9)
        process.wait()
