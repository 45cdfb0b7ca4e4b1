"""The program of the bucket's pod: prepares the volume and the application's key, runs the S3 gateway versitygw, and answers GET /status.

    python3 -I -m scalableapp.bucket.server VOLUME NAME GATEWAY --port :PORT --max-requests N [OPTION...]

GATEWAY and the rest are versitygw's command line. A TCP proxy (relay.py) listens on PORT, and forwards to versitygw on loopback. The
environment variable PUBLIC_PREFIXES can hold a JSON list of the key prefixes that are public."""
import errno
import json
import os
import signal
import socket
import subprocess
import sys
import threading
import time
from typing import Any

from .. import http_api, ownership, paths, termination
from ..backup.files.volume import restore_is_unfinished
from . import policy, relay
from . import volume as volumes

RETRY_SECONDS = 5
# The relay accepts at most --max-requests times this many connections. The operator sets --max-requests to one per 2 MiB of the pod's
# memory, which leaves 32 KiB for each connection.
CONNECTIONS_PER_REQUEST = 64
GATEWAY_ADDRESS = ("127.0.0.1", 7071)


def set_policy_later(volume: str, document: bytes) -> None:
    while not volumes.set_policy(volume, document):
        time.sleep(RETRY_SECONDS)


def prepare(volume: str, name: str, key_id: str, report: dict[str, Any]) -> None:
    """Prepares the volume. After an error it retries instead of exiting, so that the operator can read the error from GET /status."""
    document = policy.document(name, key_id, json.loads(os.environ.get("PUBLIC_PREFIXES", "[]")))
    while True:
        try:
            ownership.require_access(os.path.join(volume, "files"), "bucket")
            volumes.prepare(volume, name, key_id)
            if not volumes.set_policy(volume, document):
                threading.Thread(target=set_policy_later, args=(volume, document), daemon=True).start()
        except OSError as error:
            problem = "its file system has no extended attributes" if error.errno == errno.ENOTSUP else str(error)
            if report.get("problem") != problem:
                print(f"The volume cannot be used: {problem}", flush=True)
            report["problem"] = problem
            time.sleep(RETRY_SECONDS)
        else:
            report.pop("problem", None)
            return


def start_gateway(command: list[str], volume: str, key_id: str, key: str) -> subprocess.Popen[bytes]:
    # The role `user` can neither create buckets nor use the admin API.
    account = {"access": key_id, "secret": key, "role": "user"}
    paths.write_private("accounts/users.json", json.dumps({"accessAccounts": {key_id: account}}))
    # versitygw requires a root key. Nothing uses that key, so it is random and never stored.
    root = {"ROOT_ACCESS_KEY": os.urandom(10).hex(), "ROOT_SECRET_KEY": os.urandom(32).hex()}
    # The gateway is alone on its volume, so its locks can be in memory. With lock files it would not start on a full volume.
    storage = ["posix", "--bucketlinks", "--fsync", "--object-lock-mode", "local", os.path.join(volume, "buckets")]
    return subprocess.Popen([*command, "--iam-dir", os.path.join(paths.WORK, "accounts"), "--disable-acl",
                             "--list-buckets-scope", "accessible", *storage], env={**os.environ, **root})


def gateway_listens() -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(GATEWAY_ADDRESS) == 0


def serve(port: int, most_requests: int, gateway: subprocess.Popen[bytes], report: dict[str, Any]) -> None:
    """Runs the TCP relay. Its port is open only while versitygw listens. At other times a connection must be refused, so that the readiness
    probe fails and the load balancers retry."""
    stop = threading.Event()
    signal.signal(signal.SIGTERM, lambda *_: stop.set())
    while gateway.poll() is None and not stop.is_set() and not gateway_listens():
        time.sleep(0.05)
    front = relay.Relay(port, GATEWAY_ADDRESS, most_requests * CONNECTIONS_PER_REQUEST)
    while gateway.poll() is None and not stop.is_set():
        front.step()
        if front.was_nearly_full():
            report["nearlyFull"] = True
        else:
            report.pop("nearlyFull", None)
    front.stop_listening()
    gateway.terminate()
    while gateway.poll() is None:
        front.step()
    deadline = time.monotonic() + relay.LINGER_SECONDS
    while front.links and time.monotonic() < deadline:
        front.step()


def main(volume: str, name: str, *command: str) -> int:
    key_id, key = paths.secret("bucket", "access-key-id"), paths.secret("bucket", "secret-access-key")
    if not key_id or not key:
        sys.exit("The bucket's Secret lacks `access-key-id` or `secret-access-key`: delete it, and the operator creates it again")
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))  # process 1 ignores SIGTERM unless it has a handler
    report: dict[str, Any] = {}
    http_api.serve({"GET /status": lambda _: (200, {**report, "usedPercent": volumes.used_percent(volume),
                                                    "restoreUnfinished": restore_is_unfinished(volume)})})
    prepare(volume, name, key_id, report)
    words, at = list(command), command.index("--port") + 1
    words[at] = "%s:%d" % GATEWAY_ADDRESS
    gateway = start_gateway(words, volume, key_id, key)
    serve(int(command[at].rpartition(":")[2]), int(command[command.index("--max-requests") + 1]), gateway, report)
    code = gateway.wait()
    return code if code >= 0 else 128 - code


if __name__ == "__main__":
    with termination.reported():
        sys.exit(main(*sys.argv[1:]))
