"""The program of the bucket's pod: prepares the volume and the application's key, runs versitygw, and answers GET /status.

    python3 -I -m scalableapp.bucket.server VOLUME NAME GATEWAY [OPTION...]"""
import errno
import json
import os
import signal
import subprocess
import sys
import time
from typing import Any

from .. import http_api, paths
from . import volume as volumes

RETRY_SECONDS = 5


def prepare(volume: str, name: str, key_id: str, report: dict[str, Any]) -> None:
    """Waits instead of exiting, so that the operator can ask what is wrong."""
    while True:
        try:
            volumes.prepare(volume, name, key_id)
        except OSError as error:
            problem = "its file system has no extended attributes" if error.errno == errno.ENOTSUP else str(error)
            if report.get("problem") != problem:
                print(f"The volume cannot be used: {problem}", flush=True)
            report["problem"] = problem
            time.sleep(RETRY_SECONDS)
        else:
            report.pop("problem", None)
            report["synchronous"] = volumes.write_synchronously(os.path.join(volume, "files"))
            return


def start_gateway(command: list[str], volume: str, key_id: str, key: str) -> subprocess.Popen[bytes]:
    # The role `user` can neither create buckets nor use the admin API.
    account = {"access": key_id, "secret": key, "role": "user"}
    paths.write_private("accounts/users.json", json.dumps({"accessAccounts": {key_id: account}}))
    # versitygw needs a root key. Nothing uses it, so nobody learns it.
    root = {"ROOT_ACCESS_KEY": os.urandom(10).hex(), "ROOT_SECRET_KEY": os.urandom(32).hex()}
    return subprocess.Popen([*command, "--iam-dir", os.path.join(paths.WORK, "accounts"), "--disable-acl",
                             "posix", "--bucketlinks", os.path.join(volume, "buckets")], env={**os.environ, **root})


def main(volume: str, name: str, *command: str) -> int:
    key_id, key = paths.secret("bucket", "access-key-id"), paths.secret("bucket", "secret-access-key")
    if not key_id or not key:
        sys.exit("The bucket's Secret lacks `access-key-id` or `secret-access-key`: delete it, and the operator creates it again")
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))  # process 1 would ignore it
    report: dict[str, Any] = {}
    http_api.serve({"GET /status": lambda _: (200, {**report, "usedPercent": volumes.used_percent(volume)})})
    prepare(volume, name, key_id, report)
    gateway = start_gateway(list(command), volume, key_id, key)
    signal.signal(signal.SIGTERM, lambda *_: gateway.terminate())
    code = gateway.wait()
    return code if code >= 0 else 128 - code


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
