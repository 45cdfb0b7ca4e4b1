"""Some network plugins, such as that of k3s, admit a new pod to a NetworkPolicy only seconds after it has started."""
import contextlib
import socket
import time

LONGEST_WAIT_SECONDS = 30


def await_server(host: str, port: int) -> None:
    """Returns in any case, so that the real request reports what is wrong."""
    deadline = time.monotonic() + LONGEST_WAIT_SECONDS
    while time.monotonic() < deadline:
        with contextlib.suppress(OSError), socket.create_connection((host, port), timeout=2):
            return
        time.sleep(0.3)
