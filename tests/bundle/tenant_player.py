"""tenant_player.py: runs a script of tenant_script.py with the bundle's Python, which has a driver. Reads JSON from stdin, and prints
the answer to each step.

`address` is the clients', and `observer` a superuser's on the same server. Unless `keeps` is null, the settings that it names are
the only session state that outlasts a transaction."""
import json
import sys
import time
from typing import Any

import psycopg2
from psycopg2 import extensions

RELEASE_SECONDS = 5


def connect(address: dict[str, str]) -> Any:
    connection = psycopg2.connect(**address, client_encoding="UTF8")
    connection.autocommit = True
    return connection


def answer_to(connection: Any, text: str) -> str:
    """Errors are compared by their code, because their texts name users and databases."""
    cursor = connection.cursor()
    try:
        cursor.execute(text)
    except psycopg2.Error as error:
        return f"error {error.pgcode or error}"
    return str(cursor.fetchall() if cursor.description else cursor.statusmessage)


def leave(connection: Any, observer: Any) -> str:
    """A server releases a session's locks a moment after its client has gone, and the next step may ask for them."""
    if connection.info.transaction_status == extensions.TRANSACTION_STATUS_INERROR:
        answer_to(connection, "ROLLBACK")
    process = answer_to(connection, "SELECT pg_backend_pid()").strip("[(,)]")
    connection.close()
    deadline = time.monotonic() + RELEASE_SECONDS
    while answer_to(observer, f"SELECT pid FROM pg_locks WHERE locktype = 'advisory' AND pid = {process}") != "[]":
        if time.monotonic() > deadline:
            return "its locks stay"
        time.sleep(0.005)
    return "gone"


def await_resets(console: Any) -> None:
    """A notification during a reset may cost the next client its connection. tenant_listener_test.py has that case."""
    while "'tested'" in answer_to(console, "SHOW SERVERS"):
        time.sleep(0.005)


def forget(cursor: Any, keeps: list[str]) -> None:
    cursor.execute("SELECT array_agg(current_setting(name)) FROM unnest(%s) AS name", (keeps,))
    values, = cursor.fetchone()
    cursor.execute("DISCARD ALL")
    cursor.execute("SELECT set_config(name, value, false) FROM unnest(%s, %s) AS kept (name, value)", (keeps, values))


def play(steps: list[dict[str, Any]], address: dict[str, str], observer: dict[str, str], console: dict[str, str] | None,
         keeps: list[str] | None) -> list[str]:
    connections: dict[int, Any] = {}
    answers, superuser, pooler = [], connect(observer), console and connect(console)
    for step in steps:
        if step["tenant"] not in connections:
            connections[step["tenant"]] = connect(address)
        connection = connections[step["tenant"]]
        if step["kind"] == "leave":
            answers.append(leave(connections.pop(step["tenant"]), superuser))
            continue
        if step["kind"] == "notify" and pooler:
            await_resets(pooler)
        answer = answer_to(connection, step["text"])
        if step["kind"] == "notifications":
            answer += str([one.channel for one in connection.notifies])
            connection.notifies.clear()
        answers.append(answer)
        if keeps is not None and connection.info.transaction_status == extensions.TRANSACTION_STATUS_IDLE:
            forget(connection.cursor(), keeps)
    return answers


if __name__ == "__main__":
    print(json.dumps(play(**json.load(sys.stdin))))
