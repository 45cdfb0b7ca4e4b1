"""Logs in to the database with the current values of the application's Secret, so that the status can report credentials that do not work.
The result is a fixed word such as LoginFailed, because an error text might contain a secret."""
import contextlib
import os
import re
import socket
import threading
from typing import Any

import psycopg2

BINDING = "/bindings/database"
HOST, PORT = "127.0.0.1", 5432
TIMEOUT_SECONDS = 5
TIMED_OUT = "LoginTimedOut"
WORKS = "Works"
NOT_CHECKED = "NotChecked"
# The error pattern for each result. Text has to be matched, because libpq gives no error code for a failed connection.
PROBLEMS = {"DatabaseMissing": r'database ".*" does not exist',
            "LoginFailed": "password authentication failed|not permitted to log in|permission denied for database"
                           "|not currently accepting connections|pg_hba.conf",
            "TooManyConnections": "too many clients|too many connections|remaining connection slots",
            TIMED_OUT: "timeout expired"}


def classify(error: str) -> str:
    """Maps a login error to a result. Other errors, such as a shutdown, say nothing about the credentials and give NOT_CHECKED."""
    return next((problem for problem, pattern in PROBLEMS.items() if re.search(pattern, error)), NOT_CHECKED)


def binding_value(key: str) -> str:
    with open(os.path.join(BINDING, key), encoding="utf-8") as file:
        return file.read()


def query(connection: Any) -> str:
    """Runs a test query with its own timeout. libpq's timeout covers only the login, and a hung server ignores statement_timeout."""
    late = threading.Event()
    with socket.socket(fileno=os.dup(connection.fileno())) as same_socket:
        def give_up() -> None:
            late.set()
            with contextlib.suppress(OSError):
                same_socket.shutdown(socket.SHUT_RDWR)

        timer = threading.Timer(TIMEOUT_SECONDS, give_up)
        timer.start()
        try:
            cursor = connection.cursor()
            cursor.execute("SELECT current_setting('transaction_read_only')::bool AND NOT pg_is_in_recovery()")
            return "ReadOnly" if cursor.fetchone()[0] else WORKS
        except psycopg2.Error:
            if late.is_set():
                return TIMED_OUT
            raise
        finally:
            timer.cancel()
            timer.join()


def check() -> str:
    try:
        login = {"user": binding_value("username"), "password": binding_value("password"), "dbname": binding_value("database")}
        with contextlib.closing(psycopg2.connect(host=HOST, port=PORT, connect_timeout=TIMEOUT_SECONDS,
                                                 application_name="scalableapp-check", **login)) as connection:
            connection.autocommit = True
            return query(connection)
    except psycopg2.Error as error:
        return classify(str(error))
    except (OSError, ValueError):  # a user's patch has removed the Secret's volume, or the Secret is not text
        return NOT_CHECKED
