"""The paths that this package's programs use. Environment variables override them, so that tests can run several pods on one machine."""
import os
import sys
import threading

BIN = os.path.dirname(sys.executable)
MOUNTS = os.environ.get("SCALABLEAPP_MOUNTS", "/etc/scalableapp")  # a folder for each Secret
WORK = os.environ.get("SCALABLEAPP_WORK", "/tmp/scalableapp")
TERMINATION_LOG = os.environ.get("SCALABLEAPP_TERMINATION_LOG", "/dev/termination-log")
SOCKETS = os.environ.get("SCALABLEAPP_SOCKETS", "/var/run/postgresql")
LISTEN = os.environ.get("SCALABLEAPP_LISTEN", "")  # if empty, servers listen on every address


def secret(mount: str, key: str) -> str | None:
    """Returns a Secret's value, or None if it does not exist. It drops a byte-order mark or line end, which editors and `echo` add."""
    try:
        with open(os.path.join(MOUNTS, mount, key), "rb") as file:
            content = file.read()
    except FileNotFoundError:
        return None
    encoding = "utf-16" if content[:2] in (b"\xff\xfe", b"\xfe\xff") else "utf-8-sig"
    return content.decode(encoding, errors="surrogateescape").rstrip("\r\n")


def write_private(name: str, text: str) -> bool:
    """Replaces a file below WORK in one step. True if its content changed."""
    path = os.path.join(WORK, name)
    content = text.encode(errors="surrogateescape")
    os.makedirs(os.path.dirname(path), mode=0o700, exist_ok=True)
    if os.path.exists(path):
        with open(path, "rb") as present:
            if present.read() == content:
                return False
    new = f"{path}.new-{threading.get_native_id()}"  # several threads may write the same file
    with open(os.open(new, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), "wb") as file:
        file.write(content)
    os.replace(new, path)
    return True


def report_at_exit(message: str) -> None:
    """Writes the termination message, which the kubelet copies into the pod's status for the operator to read."""
    with open(TERMINATION_LOG, "w", encoding="utf-8") as log:
        log.write(message)
