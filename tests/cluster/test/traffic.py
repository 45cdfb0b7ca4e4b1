"""Visits the example shop until SIGTERM or for --seconds, and exits with 1 if more went wrong than the options allow.

  page       GET /, which needs no data store
  products   GET /products, from the cache or the database
  order      POST /orders. At the end, each order that was acknowledged is read back
  websocket  a new WebSocket, with one message

Two visitors keep their connections, and send each request as soon as the previous one is answered. A third opens a connection for each
request. None repeats a request. One more WebSocket stays open. This file needs only Python's library, so that a pod can read it from stdin.
"""
import argparse
import base64
import dataclasses
import hashlib
import http.client
import json
import os
import signal
import socket
import sys
import threading
import time
import uuid
from collections.abc import Callable

KINDS = ("page", "products", "order", "websocket")
TIMEOUT = 10  # the shop waits 5 s for its database
PAUSE = 1
ERRORS = (OSError, http.client.HTTPException)


@dataclasses.dataclass(frozen=True)
class Result:
    began: float
    seconds: float
    failed: bool


def say(text: str) -> None:
    sys.stdout.write(f"{time.strftime('%H:%M:%S')} {text}\n")
    sys.stdout.flush()


def ask(connection: http.client.HTTPConnection, path: str, form: str | None = None) -> bytes:
    """The connection stays open unless it fails, or the response announces its end."""
    try:
        connection.request("POST" if form else "GET", path, form and form.encode(),
                           {"Content-Type": "application/x-www-form-urlencoded"} if form else {})
        response = connection.getresponse()
        body = response.read()
    except ERRORS:
        connection.close()
        raise
    if response.status != (201 if form else 200):
        raise http.client.HTTPException(f"{response.status} {body[:80]!r}")
    return body


class WebSocket:
    """As much of RFC 6455 as short text messages need."""

    def __init__(self, host: str, port: int) -> None:
        self.socket = socket.create_connection((host, port), TIMEOUT)
        self.reader = self.socket.makefile("rb")
        key = base64.b64encode(os.urandom(16)).decode()
        self.socket.sendall(f"GET /echo HTTP/1.1\r\nHost: {host}\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
                            f"Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: {key}\r\n\r\n".encode())
        status = self.reader.readline()
        accept = base64.b64encode(hashlib.sha1(f"{key}258EAFA5-E914-47DA-95CA-C5AB0DC85B11".encode()).digest()).decode()
        if not status.startswith(b"HTTP/1.1 101") or http.client.parse_headers(self.reader)["Sec-WebSocket-Accept"] != accept:
            raise http.client.HTTPException(f"the handshake got {status!r}")

    def echo(self) -> None:
        text, mask = uuid.uuid4().hex.encode(), os.urandom(4)
        self.socket.sendall(bytes([0x81, 0x80 | len(text)]) + mask + bytes(byte ^ mask[at % 4] for at, byte in enumerate(text)))
        if (answer := self.reader.read(2 + len(text))) != bytes([0x81, len(text)]) + text:
            raise http.client.HTTPException(f"the echo is {answer!r}")

    def close(self) -> None:
        self.reader.close()
        self.socket.close()


class Traffic:
    def __init__(self, host: str, port: int) -> None:
        self.host, self.port = host, port
        self.over = threading.Event()
        self.results: dict[str, list[Result]] = {kind: [] for kind in KINDS}
        self.reused: list[str] = []
        self.acknowledged: list[str] = []
        self.versions: set[str] = set()
        self.ended_websockets = 0
        self.crashes: list[str] = []

    def connection(self) -> http.client.HTTPConnection:
        return http.client.HTTPConnection(self.host, self.port, timeout=TIMEOUT)

    def attempt(self, kind: str, action: Callable[[], None]) -> None:
        began, failed = time.monotonic(), False
        try:
            action()
        except ERRORS as error:
            failed = True
            say(f"{kind} failed after {time.monotonic() - began:.1f} s: {error!r}")
        self.results[kind].append(Result(began, time.monotonic() - began, failed))

    def visit(self, keeps_connection: bool) -> None:
        connection = self.connection()

        def page() -> None:
            self.versions.add(json.loads(ask(connection, "/"))["version"])

        def products() -> None:
            ask(connection, "/products")

        def order() -> None:
            key = uuid.uuid4().hex
            ask(connection, "/orders", f"product=3&quantity=1&name=visitor&key={key}")
            self.acknowledged.append(key)

        while not self.over.is_set():
            for kind, action in ("page", page), ("products", products), ("order", order), ("page", page):
                if connection.sock:
                    self.reused.append(kind)
                self.attempt(kind, action)
                if not keeps_connection:
                    connection.close()
            self.over.wait(PAUSE)

    def open_websockets(self) -> None:
        def once() -> None:
            websocket = WebSocket(self.host, self.port)
            websocket.echo()
            websocket.close()

        while not self.over.is_set():
            self.attempt("websocket", once)
            self.over.wait(PAUSE)

    def hold_websocket(self) -> None:
        def until_it_ends() -> None:
            websocket = WebSocket(self.host, self.port)
            try:
                while not self.over.wait(PAUSE):
                    websocket.echo()
            except ERRORS as error:
                self.ended_websockets += 1
                say(f"the open WebSocket ended: {error!r}")
            websocket.close()

        while not self.over.is_set():
            try:
                until_it_ends()
            except ERRORS as error:
                self.results["websocket"].append(Result(time.monotonic(), 0, True))
                say(f"websocket failed: {error!r}")
                self.over.wait(PAUSE)

    def run(self, seconds: float | None) -> None:
        threading.excepthook = lambda crash: self.crashes.append(repr(crash.exc_value))
        threads = [threading.Thread(target=self.visit, args=[keeps]) for keeps in (True, True, False)]
        threads += [threading.Thread(target=self.open_websockets), threading.Thread(target=self.hold_websocket)]
        for thread in threads:
            thread.start()
        say("the visitors have started")
        self.over.wait(seconds)
        self.over.set()
        for thread in threads:
            thread.join()

    def lost_orders(self) -> list[str]:
        lost = []
        for key in self.acknowledged:
            connection = self.connection()
            try:
                ask(connection, f"/orders?key={key}")
            except ERRORS as error:
                lost.append(f"{key}: {error!r}")
                if not isinstance(error, http.client.HTTPException):
                    break  # each of the others would wait for its timeout too
            connection.close()
        return lost


def judge_requests(kind: str, results: list[Result], allowed_seconds: float | None) -> list[str]:
    failures = [one.began for one in results if one.failed]
    span = max(failures) - min(failures) if failures else 0
    slowest = max((one.seconds for one in results if not one.failed), default=0)
    say(f"{kind}: {len(failures)} of {len(results)} failed{f', within {span:.1f} s' if failures else ''}; slowest answer {slowest:.1f} s")
    if not results or max(results, key=lambda one: one.began).failed:
        return [f"{kind}: the last request did not succeed"]
    if failures and allowed_seconds is None:
        return [f"{kind}: no request may fail"]
    if allowed_seconds is not None and span > allowed_seconds:
        return [f"{kind}: requests may fail for {allowed_seconds:g} s"]
    return []


def judge(traffic: Traffic, options: argparse.Namespace) -> list[str]:
    problems = [f"a visitor crashed: {crash}" for crash in traffic.crashes]
    for kind in KINDS:
        problems += judge_requests(kind, traffic.results[kind], options.outage if kind in options.may_fail else None)
    lost = traffic.lost_orders()
    say(f"{len(lost)} of {len(traffic.acknowledged)} acknowledged orders are missing; {len(traffic.reused)} requests reused a connection; "
        f"the open WebSocket ended {traffic.ended_websockets} times; versions: {' '.join(sorted(traffic.versions))}")
    if lost:
        problems.append(f"acknowledged orders are missing, such as {lost[0]}")
    # Two of three visitors keep their connection.
    if traffic.reused.count("order") < len(traffic.results["order"]) / 3:
        problems.append("connections are not kept")
    if traffic.ended_websockets > options.websocket_ends:
        problems.append(f"the open WebSocket may end {options.websocket_ends} times")
    return problems


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("host")
    parser.add_argument("--port", type=int, default=80)
    parser.add_argument("--seconds", type=float)
    parser.add_argument("--may-fail", nargs="+", choices=KINDS, default=[], help="kinds of requests that may fail during one outage")
    parser.add_argument("--outage", type=float, default=0, metavar="SECONDS", help="from the first request that fails to the last")
    parser.add_argument("--websocket-ends", type=int, default=0, metavar="COUNT", help="how often the open WebSocket may end")
    options = parser.parse_args()
    traffic = Traffic(options.host, options.port)
    signal.signal(signal.SIGTERM, lambda *_: traffic.over.set())
    traffic.run(options.seconds)
    problems = judge(traffic, options)
    for problem in problems:
        say(f"WRONG: {problem}")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
