"""Configures PgBouncer and talks to its admin console."""
import contextlib
import dataclasses
import os
import secrets
import select
import time
from collections.abc import Iterator
from typing import Any

import psycopg2
from psycopg2 import extensions

import certificates
import logins
import paths
import shards

PORT = 5432
MOUNT = "pooler"
CONFIGURATION = os.path.join(paths.WORK, "pgbouncer.ini")
READ_SUFFIX = "_ro"
UNKNOWN_PASSWORD = secrets.token_hex()
# PgBouncer admits its own user on the Unix socket without a password.
ADMIN = {"host": paths.WORK, "user": "pgbouncer", "dbname": "pgbouncer"}


@dataclasses.dataclass(frozen=True)
class Database:
    """A shard, or one of `database.databases`."""
    name: str
    hosts: dict[str, str]  # "write" and "read"
    database: str  # on those
    pool_size: int
    verifier: str | None  # of the password of its own user; None: it has the application's


def client_login() -> dict[str, str]:
    binding = logins.read(MOUNT)
    values = {"user": binding.user, "password": binding.passwords[binding.user], "dbname": paths.secret(MOUNT, "database") or ""}
    if any(not value or "\n" in value or "\r" in value for value in values.values()):
        raise ValueError("the pooler's Secret needs `username`, `password` and `database`, each one line")
    return values


def server_login() -> dict[str, str]:
    return {"user": logins.POOLER, "password": logins.poolers_password(), "dbname": "app"}


def quoted(value: str, quote: str) -> str:
    return quote + value.replace(quote, quote * 2) + quote


def lines_of(database: Database) -> list[str]:
    login = {**server_login(), "dbname": database.database}
    if database.verifier is not None:
        login["user"] = shards.pooler_user(database.name)
    target = " ".join(name + "=" + quoted(value, "'") for name, value in login.items())
    return [f"{database.name}{suffix} = host={database.hosts[use]} {target} pool_size={database.pool_size}"
            for suffix, use in (("", "write"), (READ_SUFFIX, "read"))]


def access_rules(owners: list[str]) -> str:
    """PgBouncer logs in to each database as a fixed user, so a client must reach only its own."""
    rules = [rule for name in owners for rule in ((f"{name},{name}{READ_SUFFIX} {name}", "scram-sha-256"),
                                                  (f"{name},{name}{READ_SUFFIX} all", "reject"), (f"all {name}", "reject"))]
    return "".join(f"host {who} {network} {method}\n" for who, method in (*rules, ("all all", "scram-sha-256"))
                   for network in ("0.0.0.0/0", "::/0"))


def configure(settings: dict[str, Any], databases: list[Database]) -> bool:
    """True if PgBouncer has to reload."""
    client, server = client_login(), server_login()
    # PgBouncer goes on accepting a user that has logged in once and is then removed from this file.
    owners = {database.name: database.verifier or UNKNOWN_PASSWORD for database in databases if database.verifier is not None}
    users = {logins.OWNER: UNKNOWN_PASSWORD, logins.SECOND: UNKNOWN_PASSWORD, **owners, **logins.read(MOUNT).passwords}
    changed = paths.write_private("users.txt", "".join(" ".join(quoted(value, '"') for value in pair) + "\n" for pair in users.items()))
    target = " ".join(name + "=" + quoted(value, "'") for name, value in server.items())
    options = {"listen_addr": paths.LISTEN, "listen_port": PORT, "listen_backlog": 1024, "unix_socket_dir": paths.WORK,
               "auth_type": "scram-sha-256", "auth_file": os.path.join(paths.WORK, "users.txt"),
               "pool_mode": settings["mode"].lower(), "max_client_conn": settings["maxClientConnections"],
               "default_pool_size": settings["poolSize"], "max_prepared_statements": 200,
               "ignore_startup_parameters": "extra_float_digits",  # the JDBC driver sends it
               "client_tls_sslmode": "require" if settings["tlsRequired"] else "prefer", "server_tls_sslmode": "prefer",
               "client_tls_cert_file": certificates.FOR_CLIENTS, "client_tls_key_file": certificates.FOR_CLIENTS,
               # Not used to verify, but PgBouncer would otherwise load the system's CAs, which the image lacks.
               "client_tls_ca_file": certificates.CA, "server_tls_ca_file": certificates.CA,
               # The defaults of 15 s would outlast a failover.
               "server_login_retry": 0.2, "server_connect_timeout": 3,
               # A wait in a pause is intended, and clients would log the notice.
               "query_wait_notify": 0,
               # Nothing closes a connection to a primary whose node is lost.
               "tcp_keepidle": 5, "tcp_keepintvl": 2, "tcp_keepcnt": 3, "tcp_user_timeout": 15000,
               # Reads return to a standby that was away, because connections are replaced in time.
               "server_lifetime": 300, "log_connections": 0, "log_disconnections": 0, "log_stats": 0}
    if owners:
        changed |= paths.write_private("hba.conf", access_rules(list(owners)))
        options.update(auth_type="hba", auth_hba_file=os.path.join(paths.WORK, "hba.conf"))
    lines = ["[databases]", f"{client['dbname']} = host={settings['writeHost']} {target}",
             f"{client['dbname']}{READ_SUFFIX} = host={settings['readHost']} {target}",
             *(line for database in databases for line in lines_of(database)),
             "[pgbouncer]", *(f"{name} = {value}" for name, value in options.items()), ""]
    return paths.write_private(os.path.basename(CONFIGURATION), "\n".join(lines)) or changed


def finishes(connection: Any, deadline: float) -> bool:
    while (state := connection.poll()) != extensions.POLL_OK:
        sockets = ([connection], []) if state == extensions.POLL_READ else ([], [connection])
        if not any(select.select(*sockets, [], max(deadline - time.monotonic(), 0))):
            return False
    return True


@contextlib.contextmanager
def started(query: str, seconds: float, **address: Any) -> Iterator[Any]:
    """Yields the cursor once the query is sent. libpq's own timeout is two seconds at least, and does not cover the query."""
    with contextlib.closing(psycopg2.connect(async_=True, port=PORT, **address)) as connection:
        if not finishes(connection, time.monotonic() + seconds):
            raise TimeoutError
        cursor = connection.cursor()
        cursor.execute(query)
        yield cursor


def first_row(query: str, seconds: float, **address: Any) -> Any:
    """None if there is no row or no answer in time."""
    deadline = time.monotonic() + seconds
    with contextlib.suppress(psycopg2.Error, TimeoutError), started(query, seconds, **address) as cursor:
        if finishes(cursor.connection, deadline):
            return cursor.fetchone() if cursor.description else ()
    return None


def admin(command: str, seconds: float) -> bool:
    return first_row(command, seconds, **ADMIN) is not None
