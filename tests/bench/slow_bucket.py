"""How fast WAL is archived to a bucket that answers after 50 ms, and restored from it, with pgBackRest's processes for 1 and 4 CPUs.

    PLANNED=$PWD/build/dev/tests/bundle/planned-objects STORE_SERVER=$(tests/bundle/store-server s3) \\
        tests/bundle/run build/dev/images ../bench/slow_bucket.py"""
import contextlib
import json
import os
import signal
import socket
import sys
import threading
import time
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "bundle"))
import backup_test  # noqa: E402
from lab import HOSTS, sh  # noqa: E402

DELAY_SECONDS = 0.05


def relay_with_delay(client: socket.socket) -> None:
    """Holds back the first bytes of each answer, also those of the TLS handshake."""
    has_asked = threading.Event()

    def requests(server: socket.socket) -> None:
        with contextlib.suppress(OSError):
            while data := client.recv(1 << 20):
                has_asked.set()
                server.sendall(data)
            server.shutdown(socket.SHUT_WR)

    with contextlib.suppress(OSError), client, socket.create_connection(("127.0.0.1", 9001)) as server:
        threading.Thread(target=requests, args=(server,), daemon=True).start()
        while data := server.recv(1 << 20):
            if has_asked.is_set():
                has_asked.clear()
                time.sleep(DELAY_SECONDS)
            client.sendall(data)


def planned_environment(cpus: int) -> dict[str, str]:
    """What the planner gives a member of a plain manifest."""
    database = {"backup": {}, "resources": {"requests": {"cpu": str(cpus)}, "limits": {"memory": "16Gi"}}}
    manifest = {"apiVersion": "scalableapp.dev/v1alpha1", "kind": "ScalableApp", "metadata": {"name": "shop"},
                "spec": {"web": {"image": "shop:1"}, "database": database}}
    pod = json.loads(sh(os.environ["PLANNED"], input=json.dumps(manifest)))["StatefulSet/shop-pg"]["spec"]["template"]["spec"]
    return {one["name"]: one["value"] for one in pod["containers"][0]["env"] if one["name"] == "SCALABLEAPP_BACKUP_PROCESSES"}


class SlowBucket(backup_test.BucketBackups):
    def start_store(self) -> None:
        os.mkdir(self.store.path("buckets/backups"))
        self.start(os.environ["STORE_SERVER"], "--port", "127.0.0.1:9001", "--cert", self.store.path("tls.crt"), "--key",
                   self.store.path("tls.key"), "--quiet", "posix", self.store.path("buckets"),
                   env={"ROOT_ACCESS_KEY": "test-id", "ROOT_SECRET_KEY": "test-key"})
        listener = self.enterContext(socket.create_server((HOSTS["s3"], 9000)))
        self.addCleanup(listener.shutdown, socket.SHUT_RDWR)

        def accept() -> None:
            with contextlib.suppress(OSError):
                while True:
                    threading.Thread(target=relay_with_delay, args=(listener.accept()[0],), daemon=True).start()

        threading.Thread(target=accept, daemon=True).start()

    def seconds_of_restore(self, rows: str) -> float:
        began = time.monotonic()
        self.assertEqual(self.restore(), rows)
        return time.monotonic() - began

    def measure(self, cpus: int) -> None:
        self.environment = planned_environment(cpus)
        self.secrets = {"s3": {"AWS_ACCESS_KEY_ID": "test-id", "AWS_SECRET_ACCESS_KEY": "test-key", "ca.crt": self.certificate},
                        "encryption": backup_test.PASSPHRASE}
        self.start_primary()
        self.start_backup_pod()
        self.await_first_backup()
        without_wal = self.seconds_of_restore("1")
        archiver = int(self.primary.sql("SELECT pid FROM pg_stat_activity WHERE backend_type = 'archiver'"))
        os.kill(archiver, signal.SIGSTOP)
        first = self.primary.sql("SELECT pg_current_wal_lsn()")
        self.primary.sql("CREATE TABLE filler AS SELECT n, repeat(md5(n::text), 8) FROM generate_series(1, 1500000) n")
        megabytes, began = float(self.primary.sql(f"SELECT (pg_current_wal_lsn() - '{first}') / 1e6")), time.monotonic()
        os.kill(archiver, signal.SIGCONT)
        self.insert(2)
        archived = megabytes / (time.monotonic() - began)
        restored = megabytes / (self.seconds_of_restore("1,2") - without_wal)
        print(f"{cpus} CPUs, {megabytes:.0f} MB of WAL: archived at {archived:.0f} MB/s, restored at {restored:.0f} MB/s",
              file=sys.__stdout__, flush=True)

    def test_one_cpu(self) -> None:
        self.measure(1)

    def test_four_cpus(self) -> None:
        self.measure(4)


unittest.main(buffer=True)
