"""Sends a request to the backup pod and prints the response as JSON. The scheduled backup Job and the kubectl plugin run it:
python3 -m backup.request HOST now|full|list|discard|discard-last-sound"""
import json
import sys
import time
from typing import Any

from .. import http_api, network, termination

LONGEST_WAIT_FOR_START_SECONDS = 300


def back_up(host: str, port: int, full: bool) -> Any:
    network.await_server(host, port)
    request = http_api.call(host, "/backups", {"full": full}, port=port)
    deadline = time.monotonic() + LONGEST_WAIT_FOR_START_SECONDS
    while True:
        time.sleep(1)
        status = http_api.call(host, "/status", port=port)
        if status["served"] >= request["requested"]:
            return status["last"]
        if status["failures"] != request["failures"] and "problem" in status:
            raise OSError(status["problem"]["message"])
        if status["running"]:
            deadline = time.monotonic() + LONGEST_WAIT_FOR_START_SECONDS
        elif time.monotonic() > deadline:
            raise OSError(status["waiting"] or "the backup pod has restarted")


def ask(host: str, port: int, verb: str, body: dict[str, Any]) -> None:
    try:
        is_backup = verb not in ("list", "discard")
        result = back_up(host, port, verb == "full") if is_backup else http_api.call(host, "/" + verb, body, timeout=3600, port=port)
        if "error" in result:
            raise OSError(result["error"])
    except OSError as error:
        sys.exit(str(error))
    print(json.dumps(result))


def main() -> None:
    host, verb = sys.argv[1:]
    is_last_sound = verb == "discard-last-sound"
    ask(host, http_api.PORT, "discard" if is_last_sound else verb, {"lastSound": True} if is_last_sound else {})


if __name__ == "__main__":
    with termination.reported():
        main()
