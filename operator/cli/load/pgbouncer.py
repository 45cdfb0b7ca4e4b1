"""Prints statistics of this pod's PgBouncer as "name:value" lines. The kubectl plugin runs this file in the pod with `python -c`.
Arguments: the number of samples, the seconds between them, and the text to print after each sample."""
import contextlib
import sys
import time

import psycopg2

from pooler import pgbouncer


def reading() -> dict[str, int]:
    with contextlib.closing(psycopg2.connect(port=pgbouncer.PORT, connect_timeout=2, **pgbouncer.ADMIN)) as connection:
        connection.autocommit = True

        def total(command: str, *columns: str) -> int:
            cursor = connection.cursor()
            cursor.execute(command)
            rows = [dict(zip((column[0] for column in cursor.description or ()), row)) for row in cursor]
            return sum(int(row[column]) for row in rows if row["database"] != "pgbouncer" for column in columns)

        settings = connection.cursor()
        settings.execute("SHOW CONFIG")
        return {"transactions_total": total("SHOW STATS", "total_xact_count"),
                "max_connections": next(int(row[1]) for row in settings if row[0] == "max_client_conn"),
                "connections": total("SHOW POOLS", "cl_active", "cl_waiting"), "waiting": total("SHOW POOLS", "cl_waiting")}


for _ in range(int(sys.argv[1])):
    print("".join(f"{name}:{value}\n" for name, value in reading().items()), end=sys.argv[3], flush=True)
    time.sleep(int(sys.argv[2]))
