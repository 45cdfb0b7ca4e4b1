"""python3 -m scalableapp.backup.files.server FOLDER NAME...: the sidecar of a backup pod with a volume. It runs restic's REST server
on the repository in FOLDER, with a certificate for the names. The server gets only encrypted data."""
import base64
import hashlib
import os
import signal
import subprocess
import sys
import threading
import time

from ... import certificates, paths, termination
from . import restic

LOGINS = "logins"


def start(folder: str) -> "subprocess.Popen[bytes]":
    # The password is random, so a fast hash does not weaken it.
    digest = base64.b64encode(hashlib.sha1(os.environ["AGENT_PASSWORD"].encode()).digest()).decode()
    paths.write_private(LOGINS, f"{restic.USER}:{{SHA}}{digest}\n")
    return subprocess.Popen([*restic.command_of("rest-server"), "--path", folder, "--listen", f"{paths.LISTEN}:{restic.SERVER_PORT}",
                             "--htpasswd-file", os.path.join(paths.WORK, LOGINS),
                             "--tls", "--tls-cert", certificates.OWN, "--tls-key", certificates.OWN])


def main(folder: str, *names: str) -> None:
    """Keeps running whatever the server does: a container that exits would also stop the WAL archive of its pod."""
    stop = threading.Event()
    signal.signal(signal.SIGTERM, lambda *_: stop.set())
    signer = certificates.Signer(list(names), is_client=False)
    server = None
    while not stop.is_set():
        try:
            if paths.write_private(os.path.basename(certificates.OWN), signer.current(time.time())) and server:
                server.terminate()  # the server reads its certificate only at startup, and restic retries a failed request
                server.wait()
            if server is None or server.poll() is not None:
                server = start(folder)
        except OSError as error:
            print(f"The server of the files' copies cannot start: {error}", flush=True)
        stop.wait(5)
    if server:
        server.terminate()
        server.wait()


if __name__ == "__main__":
    with termination.reported():
        main(*sys.argv[1:])
