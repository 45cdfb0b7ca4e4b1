"""gray_ledger.py HOSTS PASSWORD: writes to whichever host is the primary, and prints the number and the time of each acknowledged row."""
import contextlib
import itertools
import os
import sys
import threading
import time

import psycopg2

numbers = itertools.count()


def write(host: str) -> None:
    while True:
        with contextlib.suppress(psycopg2.Error), contextlib.closing(psycopg2.connect(
                host=host, user="app", password=sys.argv[2], connect_timeout=5, tcp_user_timeout=5000)) as connection:
            connection.autocommit = True
            cursor = connection.cursor()
            while True:
                number = next(numbers)
                cursor.execute("SELECT pg_is_in_recovery()")
                if not cursor.fetchone()[0]:
                    cursor.execute("INSERT INTO ledger VALUES (%s)", (number,))
                    os.write(1, f"{number} {time.monotonic()}\n".encode())
                time.sleep(0.1)
        time.sleep(0.5)


# Every member has its own writers, so a former primary that still acknowledged commits would be found out.
for one in sys.argv[1].split(",") * 2:
    threading.Thread(target=write, args=(one,)).start()
