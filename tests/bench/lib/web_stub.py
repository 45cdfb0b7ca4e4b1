"""Web pods for the proxies' benchmark and tests. It prints its port on loopback, and runs until its input ends.

A path that ends in /stall is answered only after a request for /release, and one that ends in /large has 8 MB. /stalled counts those that
wait. After /stall-home, / waits too, and /home has the last request for it. After /busy the health path is slow.
/status/404 has that status, and /to?TARGET redirects. After /home-to?TARGET, / redirects too. /late-404 takes 3 s.
A WebSocket echoes.
"""
import asyncio
import socket
import sys

LARGE_BYTES, PART = 8 << 20, b"x" * (16 << 10)
SWITCHED = (b"HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
            b"Sec-WebSocket-Accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo=\r\n\r\n")


class Connection(asyncio.Protocol):
    stalled = set()
    health_seconds = 0
    stalls_home, home_request, home_target = False, b"", b""

    def connection_made(self, transport):
        self.transport, self.head, self.echoes, self.left, self.paused = transport, b"", False, 0, False

    def connection_lost(self, _):
        self.stalled.discard(self)

    def respond(self, body=b"x" * 1000):
        self.transport.write(b"HTTP/1.1 200 OK\r\nContent-Length: %d\r\n\r\n%s" % (len(body), body))

    def pause_writing(self):
        self.paused = True

    def resume_writing(self):
        self.paused = False
        while self.left and not self.paused and not self.transport.is_closing():
            self.left -= len(PART)
            self.transport.write(PART)

    def data_received(self, data):
        if self.echoes:
            self.transport.write(data)
            return
        self.head += data
        if self.head.endswith(b"\r\n\r\n"):
            head, self.head = self.head, b""
            if head.startswith(b"GET / "):
                Connection.home_request = head
            self.serve(head.split(b" ", 2)[1], b"websocket" in head)

    def serve(self, path, upgrades):
        if upgrades:
            self.echoes = True
            self.transport.write(SWITCHED)
        elif path.startswith(b"/home-to?"):
            Connection.home_target = path.partition(b"?")[2]
            self.respond()
        elif path.endswith((b"/stall", b"/stall.png")) or (path == b"/" and self.stalls_home):
            self.stalled.add(self)
        elif path.startswith(b"/to?") or (path == b"/" and self.home_target):
            self.transport.write(b"HTTP/1.1 302 Found\r\nLocation: %s\r\nContent-Length: 0\r\n\r\n" % (path[4:] or self.home_target))
        elif path == b"/late-404":
            asyncio.get_running_loop().call_later(3, self.serve, b"/status/404", False)
        elif path.startswith(b"/status/"):
            self.transport.write(b"HTTP/1.1 %s As asked\r\nContent-Length: 0\r\n\r\n" % path[-3:])
        elif path.endswith(b"/large"):
            self.transport.get_extra_info("socket").setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, 65536)
            self.transport.write(b"HTTP/1.1 200 OK\r\nCache-Control: no-store\r\nContent-Length: %d\r\n\r\n" % LARGE_BYTES)
            self.left = LARGE_BYTES
            self.resume_writing()
        elif path == b"/stalled":
            self.respond(b"%d" % len(self.stalled))
        elif path == b"/home":
            self.respond(self.home_request)
        elif path == b"/healthz":
            asyncio.get_running_loop().call_later(self.health_seconds, self.respond)
        else:
            if path == b"/busy":
                Connection.health_seconds = 3
            if path in (b"/stall-home", b"/release"):
                Connection.stalls_home = path == b"/stall-home"
            while path == b"/release" and self.stalled:
                self.stalled.pop().respond()
            self.respond()


async def main():
    loop = asyncio.get_running_loop()
    server = await loop.create_server(Connection, "127.0.0.1", 0, backlog=16384)
    print(server.sockets[0].getsockname()[1], flush=True)
    await loop.run_in_executor(None, sys.stdin.read)


asyncio.run(main())
