"""shard_ledger.py SHARDS HOST...: writes through the poolers until its input ends, and then looks every write up by its key. New
customers get their keys from a sequence in `app`. Prints one line of JSON."""
import collections
import contextlib
import json
import random
import secrets
import sys
import threading
import time
from typing import Any

import psycopg2

SHARDS, HOSTS = int(sys.argv[1]), sys.argv[2:]
acknowledged: dict[str, int] = {}  # the customer of each order
errors: collections.Counter[str] = collections.Counter()
waits, stop = [0.0], threading.Event()


def connect(host: str, database: str) -> Any:
    return psycopg2.connect(host=host, dbname=database, user="app", password="of-clients", connect_timeout=40)


def write(host: str) -> None:
    connections: dict[str, Any] = {}

    def run(database: str, statement: str, *values: Any) -> Any:
        try:
            connections[database] = connections.get(database) or connect(host, database)
            with connections[database], connections[database].cursor() as cursor:
                cursor.execute(statement, values)
                return cursor.fetchone()[0]
        except psycopg2.Error:
            connections.pop(database, None)
            raise

    while not stop.wait(0.02):
        customer, token, began = random.randint(1, 600), secrets.token_hex(8), time.monotonic()
        try:
            if random.random() < 0.2:
                customer = run("app", "SELECT nextval('customers_id_seq')")
            run(f"shard_{customer % SHARDS}", "INSERT INTO customers AS c (id, orders) VALUES (%s, 1) ON CONFLICT (id) DO UPDATE SET "
                "orders = c.orders + 1; INSERT INTO orders (customer_id, token) VALUES (%s, %s) RETURNING id", customer, customer, token)
            acknowledged[token] = customer
        except psycopg2.Error as error:
            errors[str(error).strip().split("\n")[0][-70:]] += 1
        waits.append(time.monotonic() - began)


def read_back() -> dict[str, int]:
    rows, counted = [], 0
    for shard in range(SHARDS):
        with contextlib.closing(connect(HOSTS[0], f"shard_{shard}")) as connection:
            cursor = connection.cursor()
            cursor.execute("SELECT o.id, token, c.id FROM orders o JOIN customers c ON c.id = customer_id WHERE mod(c.id, %s) = %s",
                           (SHARDS, shard))
            rows += cursor.fetchall()
            cursor.execute("SELECT sum(orders) FROM customers WHERE mod(id, %s) = %s", (SHARDS, shard))
            counted += cursor.fetchone()[0]
    return {"lost": len(acknowledged.items() - {(token, customer) for _, token, customer in rows}),
            "doubled": len(rows) - min(len({row[0] for row in rows}), len({row[1] for row in rows})), "miscounted": counted - len(rows)}


threads = [threading.Thread(target=write, args=(HOSTS[number % len(HOSTS)],)) for number in range(4)]
for thread in threads:
    thread.start()
sys.stdin.read()
stop.set()
for thread in threads:
    thread.join()
print(json.dumps({"acknowledged": len(acknowledged), **read_back(), "errors": errors, "longestWait": round(max(waits), 2)}))
