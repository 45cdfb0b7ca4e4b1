"""python3 -m exporter postgres|pgbouncer|redis: the program of the sidecar `exporter`.

It runs the Prometheus community's exporter on loopback, and proxies only /metrics. Other paths would let a caller make the exporter send
its credentials to any address. If the exporter exits, it is restarted here, because an ended container would make the pod unready."""
import contextlib
import http.client
import http.server
import logging
import os
import subprocess
import sys
import threading
import time

from . import http_api, paths, termination

PORT, OWN_PORT = 9187, 9188
TIMEOUT_SECONDS = 20
RESTART_AFTER_SECONDS = 5

# Each exporter's arguments. They have no passwords: those come from the environment, and the Unix sockets used here need none.
ARGUMENTS = {
    "postgres": ["--config.file=/dev/stdin", "--log.level=warn"],
    "pgbouncer": [f"--pgBouncer.connectionString=host={paths.WORK} port=5432 user=pgbouncer dbname=pgbouncer sslmode=disable",
                  "--log.level=warn"],
    # The exporter's Redis user may only run INFO and PING, so these options keep the exporter from sending other commands.
    "redis": ["--redis.addr=redis://127.0.0.1:6379", "--config-command=-", "--set-client-name=false",
              "--exclude-latency-histogram-metrics", "--disable-scrape-endpoint", "--log-level=warn"],
}
ENVIRONMENT = {
    "DATA_SOURCE_NAME": f"host={paths.SOCKETS} user=postgres dbname=postgres sslmode=disable connect_timeout=5 "
                        "application_name=scalableapp-exporter search_path=pg_catalog statement_timeout=10000 role=pg_monitor",
    "GOMEMLIMIT": "64MiB",
}
# One scrape at a time, so that callers cannot use up the server's connections or this container's memory.
scraping = threading.Lock()


def scrape() -> tuple[int, str, bytes]:
    try:
        with scraping, contextlib.closing(http.client.HTTPConnection("127.0.0.1", OWN_PORT, timeout=TIMEOUT_SECONDS)) as connection:
            connection.request("GET", "/metrics")
            answer = connection.getresponse()
            return answer.status, answer.getheader("Content-Type", "text/plain"), answer.read()
    except (OSError, http.client.HTTPException):
        return 503, "text/plain", b"the exporter does not answer\n"


class Request(http.server.BaseHTTPRequestHandler):
    timeout = 5

    def do_GET(self) -> None:
        status, kind, body = scrape() if self.path == "/metrics" else (404, "text/plain", b"use /metrics\n")
        self.send_response(status)
        self.send_header("Content-Type", kind)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, format: str, *args: object) -> None:
        pass


def main() -> None:
    logging.basicConfig(format="%(asctime)s %(levelname)s: %(message)s")
    name = sys.argv[1]
    command = [os.path.join(paths.BIN, f"prometheus-{name}-exporter"), f"--web.listen-address=127.0.0.1:{OWN_PORT}", *ARGUMENTS[name]]
    threading.Thread(target=http_api.BoundedServer(PORT, Request).serve_forever, daemon=True).start()
    while True:
        # PostgreSQL's exporter logs an error unless it gets a configuration, even an empty one.
        code = subprocess.run(command, env={**ENVIRONMENT, **os.environ}, input=b"{}", check=False).returncode
        logging.error("the exporter ended with code %d: restarting it in %d s", code, RESTART_AFTER_SECONDS)
        time.sleep(RESTART_AFTER_SECONDS)


if __name__ == "__main__":
    with termination.reported():
        main()
