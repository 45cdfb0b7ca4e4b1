"""The sidecar that stores backups of the bucket's files on the backup pod's volume. It runs restic's REST server on the repository in
FOLDER, with a TLS certificate for each host NAME. The server gets only encrypted data.
Usage: python3 -m scalableapp.backup.files.server FOLDER NAME..."""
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
    # SHA-1 is enough for the htpasswd file, because the password is random and cannot be guessed.
    digest = base64.b64encode(hashlib.sha1(os.environ["AGENT_PASSWORD"].encode()).digest()).decode()
    paths.write_private(LOGINS, f"{restic.USER}:{{SHA}}{digest}\n")
    return subprocess.Popen([*restic.command_of("rest-server"), "--path", folder, "--listen", f"{paths.LISTEN}:{restic.SERVER_PORT}",
                             "--htpasswd-file", os.path.join(paths.WORK, LOGINS),
                             "--tls", "--tls-cert", certificates.OWN, "--tls-key", certificates.OWN])


def main(folder: str, *names: str) -> None:
    """Runs restic's server and restarts it when it ends. This process must not exit, as that would also stop the pod's WAL archiving."""
    stop = threading.Event()
    signal.signal(signal.SIGTERM, lambda *_: stop.set())
    signer = certificates.Signer(list(names), is_client=False)
    server = None
    while not stop.is_set():
        try:
            if paths.write_private(os.path.basename(certificates.OWN), signer.current(time.time())) and server:
                server.terminate()  # restarts the server to load the new certificate; restic retries a failed request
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
