"""crowd.py HOST USER COUNT STOP_FILE: opens that many AMQP connections with one channel each, with the password on standard input.
Prints how many were admitted, holds them until the file exists, and prints how many of them still work."""
import contextlib
import os
import resource
import socket
import struct
import sys
import time


def call(peer: socket.socket, channel: int, method: tuple[int, int], arguments: bytes, answer: tuple[int, int] | None) -> None:
    payload = struct.pack("!HH", *method) + arguments
    peer.sendall(struct.pack("!BHI", 1, channel, len(payload)) + payload + b"\xce")
    if answer:
        expect(peer, answer)


def expect(peer: socket.socket, method: tuple[int, int]) -> None:
    header = peer.recv(7, socket.MSG_WAITALL)
    if len(header) < 7 or peer.recv(int.from_bytes(header[3:], "big") + 1, socket.MSG_WAITALL)[:4] != struct.pack("!HH", *method):
        raise ConnectionError


def connect(host: str, login: bytes) -> socket.socket:
    peer = socket.create_connection((host, 5672))
    try:
        peer.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        peer.setsockopt(socket.SOL_SOCKET, socket.SO_RCVTIMEO, struct.pack("ll", 20, 0))
        peer.sendall(b"AMQP\0\0\x09\x01")
        expect(peer, (10, 10))
        call(peer, 0, (10, 11), b"\0\0\0\0\x05PLAIN" + struct.pack("!I", len(login)) + login + b"\x05en_US", (10, 30))
        call(peer, 0, (10, 31), struct.pack("!HIH", 16, 131072, 0), None)  # without heartbeats
        call(peer, 0, (10, 40), b"\x01/\0\0", (10, 41))
        call(peer, 1, (20, 10), b"\0", (20, 11))
    except OSError:
        peer.close()
        raise
    return peer


def main() -> None:
    host, user, count, stop_file = sys.argv[1:]
    resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
    login, admitted, working = f"\0{user}\0{sys.stdin.read()}".encode(), [], 0
    for _ in range(int(count)):
        with contextlib.suppress(ConnectionError):
            admitted.append(connect(host, login))
    print(len(admitted), flush=True)
    with open(stop_file + ".full", "w", encoding="ascii"):
        deadline = time.monotonic() + 180
    while not os.path.exists(stop_file) and time.monotonic() < deadline:
        time.sleep(0.5)
    for peer in admitted:
        with contextlib.suppress(OSError):
            call(peer, 1, (60, 10), struct.pack("!IHB", 0, 1, 0), (60, 11))  # basic.qos
            working += 1
    print(working)


main()
