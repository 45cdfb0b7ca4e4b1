"""Tests whether a cluster enforces egress NetworkPolicies. Two pods run this script, with these arguments:

    target ALLOWED DENIED                        listens on the ports ALLOWED and DENIED
    probe ALLOWED DENIED ADDRESS SECONDS FILE    connects to both ports of the target at ADDRESS, and writes the verdict to FILE

The probe's policy permits only the port ALLOWED. SECONDS is how long the network plugin may take to apply that policy. The probe exits with
success for every verdict, because a failed Job would fire the cluster's alerts."""
import contextlib
import select
import signal
import socket
import sys
import time

GREETING = b"isolation-check"  # the target sends this, because a service mesh's proxy accepts even a blocked connection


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
    """Returns "Enforced" (the denied port is blocked), "NotEnforced" or "Unknown". The denied port counts as blocked only if the allowed
    port answers just before and after. Otherwise a target pod that is down would look like an enforced policy."""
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
