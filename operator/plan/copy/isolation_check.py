"""The two pods that find out whether a cluster enforces egress rules. The probe's policy allows only the first of the target's ports.

    target ALLOWED DENIED
    probe ALLOWED DENIED ADDRESS SECONDS FILE     writes the verdict to FILE. SECONDS: how late a network plugin may apply a policy

The probe always succeeds, because a failed Job would fire the cluster's alerts."""
import contextlib
import select
import signal
import socket
import sys
import time

GREETING = b"isolation-check"  # the proxy of a mesh accepts a connection that leads nowhere


def serve(ports: list[int]) -> None:
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))  # process 1 would ignore the signal
    both = socket.has_dualstack_ipv6()
    listeners = [socket.create_server(("", port), family=socket.AF_INET6 if both else socket.AF_INET, dualstack_ipv6=both)
                 for port in ports]
    while True:
        for listener in select.select(listeners, [], [])[0]:
            with contextlib.suppress(OSError), listener.accept()[0] as connection:
                connection.sendall(GREETING)


def answers(address: str, port: int) -> bool:
    try:
        with socket.create_connection((address, port), timeout=2) as connection:
            return connection.recv(len(GREETING)) == GREETING
    except OSError:
        return False


def verdict(address: str, allowed: int, denied: int, seconds: float) -> str:
    """A failed connection counts only between two that succeeded, so a target that is down is no evidence."""
    began, blocked = time.monotonic(), 0
    while time.monotonic() - began < 4 * seconds:
        if not answers(address, allowed):
            blocked = 0
        elif answers(address, denied):
            blocked = 0
            if time.monotonic() - began > seconds:
                return "NotEnforced"
        elif answers(address, allowed):
            blocked += 1
            if blocked == 2:
                return "Enforced"
        time.sleep(0.2)
    return "Unknown"


def main() -> None:
    ports = [int(port) for port in sys.argv[2:4]]
    if sys.argv[1] == "target":
        serve(ports)
    else:
        found = verdict(sys.argv[4], ports[0], ports[1], float(sys.argv[5]))
        with open(sys.argv[6], "w", encoding="ascii") as file:
            file.write(found)


if __name__ == "__main__":
    main()
