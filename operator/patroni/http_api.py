"""The small HTTP interface of poolers and backup pods, and its client. A GET needs no login, as with Patroni."""
import base64
import collections
import hmac
import http.client
import http.server
import json
import os
import socket
import socketserver
import threading
from collections.abc import Callable
from typing import Any

from . import network

PORT = 8008
MOST_BODY_BYTES = 4096
MOST_CONNECTIONS, MOST_OF_ONE_CLIENT = 128, 16

Handler = Callable[[dict[str, Any]], tuple[int, Any]]


class BoundedServer(http.server.ThreadingHTTPServer):
    """An HTTP server with a thread per connection. It limits connections per client, so that no client can lock out the kubelet's
    probes."""

    def __init__(self, port: int, handler: type[http.server.BaseHTTPRequestHandler]) -> None:
        address = network.listen_address()
        self.address_family = socket.AF_INET6 if ":" in address else socket.AF_INET
        super().__init__((address, port), handler)
        self._lock = threading.Lock()
        self._open: collections.Counter[str] = collections.Counter()

    def server_bind(self) -> None:
        socketserver.TCPServer.server_bind(self)  # skips HTTPServer's slow reverse DNS lookup of the address

    def verify_request(self, request: Any, client_address: Any) -> bool:
        with self._lock:
            if self._open[client_address[0]] >= MOST_OF_ONE_CLIENT or self._open.total() >= MOST_CONNECTIONS:
                return False
            self._open[client_address[0]] += 1
            return True

    def process_request_thread(self, request: Any, client_address: Any) -> None:
        try:
            super().process_request_thread(request, client_address)
        finally:
            with self._lock:
                self._open -= collections.Counter([client_address[0]])


def authorization() -> str:
    """Returns the Authorization header. AGENT_PASSWORD repeats PATRONI_RESTAPI_PASSWORD, which Patroni removes from the environment."""
    return "Basic " + base64.b64encode(("operator:" + os.environ["AGENT_PASSWORD"]).encode()).decode()


def serve(routes: dict[str, Handler], port: int = PORT) -> None:
    """Starts the server in the background. The keys of `routes` are a method and a path, such as "GET /health"."""
    class Request(http.server.BaseHTTPRequestHandler):
        timeout = 10

        def answer(self) -> tuple[int, Any]:
            handler = routes.get(f"{self.command} {self.path}")
            if handler is None:
                return 404, {}
            if self.command == "GET":
                return handler({})
            if not hmac.compare_digest(self.headers.get("Authorization", "").encode(), authorization().encode()):
                return 401, {}
            try:
                body = json.loads(self.rfile.read(min(abs(int(self.headers.get("Content-Length", 0))), MOST_BODY_BYTES)) or "{}")
            except ValueError:
                return 400, {}
            return handler(body) if isinstance(body, dict) else (400, {})

        def do_GET(self) -> None:
            status, body = self.answer()
            content = json.dumps(body).encode()
            self.send_response(status)
            self.send_header("Content-Type", "application/json")
            self.send_header("Content-Length", str(len(content)))
            self.end_headers()
            self.wfile.write(content)

        do_POST = do_GET

        def log_message(self, *_: Any) -> None:
            pass

    server = BoundedServer(port, Request)
    threading.Thread(target=server.serve_forever, name="http", daemon=True).start()


def call(host: str, path: str, body: dict[str, Any] | None = None, timeout: float = 3, port: int = PORT) -> Any:
    """Sends a GET, or a POST if there is a body. Raises OSError unless the response is JSON with status 200."""
    connection = http.client.HTTPConnection(host, port, timeout=timeout)
    try:
        if body is None:
            connection.request("GET", path)
        else:
            connection.request("POST", path, json.dumps(body), {"Authorization": authorization()})
        answer = connection.getresponse()
        if answer.status != 200:
            raise OSError(f"{host} answered {path} with status {answer.status}")
        return json.load(answer)
    except (http.client.HTTPException, ValueError) as error:
        raise OSError(f"{host} sent an invalid answer to {path}") from error
    finally:
        connection.close()
