"""client.py DRIVER: see ../pooler_drivers_test.py."""
import asyncio
import atexit
import concurrent.futures
import os
import sys
import urllib.parse
from collections.abc import Callable
from typing import Any

import asyncpg
import django.conf
import django.db
import psycopg

URL, ROWS, CONNECTIONS = os.environ["DATABASE_URL"], int(os.environ["ROWS"]), 8
STATEMENTS = ("SELECT id FROM notes WHERE id = %s", "DELETE FROM notes WHERE id = %s RETURNING id")


def connect(driver: str) -> Callable[[str, int], Any]:
    """Returns a function that runs a statement, and returns its value."""
    if driver.startswith("asyncpg"):
        loop = asyncio.new_event_loop()
        run = loop.run_until_complete
        connection = run(asyncpg.connect(URL) if driver == "asyncpg" else asyncpg.connect(URL, statement_cache_size=0))
        atexit.register(loop.close)
        atexit.register(run, connection.close())
        return lambda statement, key: run(connection.fetchval(statement % "$1", key))
    cursor = (django.db.connection if driver == "Django" else psycopg.connect(URL, autocommit=True)).cursor()
    return lambda statement, key: cursor.execute(statement, [key]).fetchone()[0]


def work(first: int) -> None:
    ask = connect(sys.argv[1])
    for key in range(first, ROWS, CONNECTIONS):
        try:
            outcome = "ok" if ask(STATEMENTS[key % 2], key) == key else "wrong"
        except Exception as error:
            outcome = repr(error)
        os.write(1, f"{outcome}\n".encode())


address = urllib.parse.urlsplit(URL)
django.conf.settings.configure(DATABASES={"default": {"ENGINE": "django.db.backends.postgresql", "HOST": address.hostname,
                                                      "NAME": address.path[1:], "USER": address.username, "PASSWORD": address.password}})
django.setup()
with concurrent.futures.ThreadPoolExecutor(CONNECTIONS) as pool:
    list(pool.map(work, range(CONNECTIONS)))
