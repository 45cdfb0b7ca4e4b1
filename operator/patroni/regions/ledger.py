"""python3 -m regions.ledger create|write|finish TABLE [REGION SECONDS]: the writes of `kubectl scalableapp region drill`. It
connects as the application does. `write` prints each acknowledgement at once, and ends when `finish` drops the table."""
import contextlib
import itertools
import json
import sys
import time
from typing import Any

import psycopg2

from .. import login_check, sql

EVERY_SECONDS = 0.05


def connect() -> Any:
    connection = psycopg2.connect(login_check.binding_value("uri"), connect_timeout=2, tcp_user_timeout=3000,
                                  application_name="scalableapp-drill")
    connection.autocommit = True
    return connection


def write(table: str, region: int, seconds: float) -> None:
    connection, has_seen_table, deadline = None, False, time.monotonic() + seconds
    for number in itertools.count():
        if time.monotonic() > deadline:
            return
        try:
            connection = connection or connect()
            cursor = connection.cursor()
            # Asked first, because each refused INSERT would be an error in the standby's log.
            exists, writable = sql.rows(cursor, "SELECT to_regclass(%s) IS NOT NULL, NOT pg_is_in_recovery()", table)[0]
            if has_seen_table and not exists:
                return
            has_seen_table = exists
            if writable:
                sql.run(cursor, f"INSERT INTO {{}} VALUES ({region}, {number})", table)
                print(json.dumps({"acknowledged": number, "at": int(time.monotonic() * 1000)}), flush=True)
        except psycopg2.Error:
            if connection:
                connection.close()
            connection = None
        time.sleep(EVERY_SECONDS)


def main(verb: str, table: str, *rest: str) -> None:
    if verb == "write":
        write(table, int(rest[0]), float(rest[1]))
        return
    with contextlib.closing(connect()) as connection:
        cursor, rows = connection.cursor(), []
        if verb == "create":
            sql.run(cursor, "CREATE TABLE {} (region int, number int, PRIMARY KEY (region, number))", table)
        else:
            sql.run(cursor, "SELECT region, number FROM {}", table)
            rows = cursor.fetchall()
            sql.run(cursor, "DROP TABLE {}", table)
        print(json.dumps({"rows": rows}))


if __name__ == "__main__":
    try:
        main(*sys.argv[1:])
    except psycopg2.Error as error:
        sys.exit(f"the database refused the ledger ({error.pgcode or 'no connection'})")
