"""Writes the numbered test rows of `kubectl scalableapp region drill`. A committed row that is missing after the switch of regions is lost.

Usage: python3 -m regions.ledger create|write|finish TABLE [REGION SECONDS] [HOST...]
`create` creates TABLE. `write` inserts rows (REGION, number) for SECONDS, and prints each number once it is committed. `finish` prints the
rows and drops TABLE, which also ends `write`. Each command logs in as the application to the database `app` of PostgreSQL cluster 0, and of
each further cluster given as a HOST. The clusters use different numbers: with two clusters, the even and the odd ones."""
import concurrent.futures
import contextlib
import itertools
import json
import os
import sys
import time
from collections.abc import Iterable
from typing import Any

import psycopg2

from .. import login_check, sql

EVERY_SECONDS = 0.05


def connect(host: str | None) -> Any:
    connection = psycopg2.connect(login_check.binding_value("uri"), host=host, connect_timeout=2, tcp_user_timeout=3000,
                                  application_name="scalableapp-drill")
    connection.autocommit = True
    return connection


def write(table: str, region: int, seconds: float, host: str | None, numbers: Iterable[int]) -> None:
    connection, has_seen_table, deadline = None, False, time.monotonic() + seconds
    for number in numbers:
        if time.monotonic() > deadline:
            return
        try:
            connection = connection or connect(host)
            cursor = connection.cursor()
            # Checks first that the server takes writes, because each refused INSERT would be an error in the standby's log.
            exists, writable = sql.rows(cursor, "SELECT to_regclass(%s) IS NOT NULL, NOT pg_is_in_recovery()", table)[0]
            if has_seen_table and not exists:
                return
            has_seen_table = exists
            if writable:
                sql.run(cursor, f"INSERT INTO {{}} VALUES ({region}, {number})", table)
                line = json.dumps({"acknowledged": number, "at": int(time.monotonic() * 1000)}) + "\n"
                os.write(sys.stdout.fileno(), line.encode())  # a single write, so that the threads' lines do not mix
        except psycopg2.Error:
            if connection:
                connection.close()
            connection = None
        time.sleep(EVERY_SECONDS)


def main(verb: str, table: str, *rest: str) -> None:
    hosts = [None, *(rest[2:] if verb == "write" else rest)]
    if verb == "write":
        with concurrent.futures.ThreadPoolExecutor(len(hosts)) as pool:
            list(pool.map(lambda host: write(table, int(rest[0]), float(rest[1]), host, itertools.count(hosts.index(host), len(hosts))),
                          hosts))
        return
    rows = []
    for host in hosts:
        with contextlib.closing(connect(host)) as connection:
            cursor = connection.cursor()
            if verb == "create":
                sql.run(cursor, "CREATE TABLE {} (region int, number int, PRIMARY KEY (region, number))", table)
            else:
                sql.run(cursor, "SELECT region, number FROM {}", table)
                rows += cursor.fetchall()
                sql.run(cursor, "DROP TABLE {}", table)
    print(json.dumps({"rows": rows}))


if __name__ == "__main__":
    try:
        main(*sys.argv[1:])
    except psycopg2.Error as error:
        sys.exit(f"the database refused the ledger ({error.pgcode or 'no connection'})")
