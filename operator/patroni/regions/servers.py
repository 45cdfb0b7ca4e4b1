"""Asks a server for its WAL position and for which region it considers the primary. It uses a replication connection, which works even when
the application has used up max_connections."""
import concurrent.futures
import contextlib
import dataclasses
import os
import re
import select
import time
from typing import Any

import psycopg2
from psycopg2 import errors, extensions

from .. import diverged_wal, resolver
from . import state
from .view import Problem

SECONDS = 3
# With SCRAM channel binding, the shared password also proves the server's identity, so the regions need no shared CA or certificate.
TO_PEER = {"sslmode": "require", "channel_binding": "require"}


def wait(connection: Any, deadline: float) -> None:
    while (step := connection.poll()) != extensions.POLL_OK:
        sockets = ([connection], []) if step == extensions.POLL_READ else ([], [connection])
        if not any(select.select(*sockets, [], max(0.0, deadline - time.monotonic()))):
            raise psycopg2.OperationalError("timeout")


def login(host: str, port: int) -> dict[str, Any]:
    return {"host": host, "port": port, "user": "replicator", "password": os.environ["REPLICATION_PASSWORD"]}


def ask(address: dict[str, Any]) -> state.Server:
    deadline = time.monotonic() + SECONDS
    address = resolver.resolved(address, SECONDS)
    with contextlib.closing(psycopg2.connect(replication="true", application_name="scalableapp-check", async_=True, **address)) as server:
        def row(command: str) -> Any:
            cursor = server.cursor()
            cursor.execute(command)
            wait(server, deadline)
            return cursor.fetchone()

        wait(server, deadline)
        try:
            claim = state.parse_claim(row("SHOW " + state.CLAIM)[0])
        except errors.UndefinedObject:
            claim = None
        system, timeline, position, _ = row("IDENTIFY_SYSTEM")
        history = row(f"TIMELINE_HISTORY {int(timeline)}")[1] if int(timeline) > 1 else ""
        return state.Server(system=system, history=diverged_wal.parse_history(history, int(timeline)),
                            position=diverged_wal.position_of(position), standby=server.get_parameter_status("in_hot_standby") == "on",
                            major=server.server_version // 10000, claim=claim)


def ask_own() -> state.Server | None:
    try:
        return ask({**login("127.0.0.1", 5432), "sslmode": "disable"})
    except psycopg2.Error:
        return None


def ask_peer(wish: state.Wish) -> state.Server | Problem:
    """Returns the state of the other region's server, or a Problem for the application's status. The Problem omits libpq's message, because
    the addresses in it vary, which would keep changing the status."""
    silent = Problem("PeerUnreachable", f"{wish.peer} does not answer at {wish.host}:{wish.port}")
    if not wish.peer:
        return silent
    if not wish.host:
        return Problem("WrongPeer", f"`geo.regions` has no address for cluster {wish.cluster} in {wish.peer}")
    try:
        return ask({**login(wish.host, wish.port), **TO_PEER})
    except psycopg2.Error as error:
        if re.search("password authentication failed|pg_hba.conf", str(error)):
            return Problem("PeerRefusesLogin", f"{wish.peer} refuses this region's replication password")
        if re.search("does not support SSL|channel binding", str(error)):
            return Problem("PeerNotPrepared", f"{wish.peer} offers no TLS with channel binding at {wish.host}:{wish.port}")
        return silent


def ask_other_twins(wish: state.Wish) -> list[state.Server | None]:
    """For each other cluster of a sharded database, returns the state of its counterpart ("twin") in the other region. An entry is None if
    the query fails or reaches the wrong region."""
    links = [dataclasses.replace(wish, host=one.host, port=one.port) for one in (wish.siblings or {}).values()]
    with concurrent.futures.ThreadPoolExecutor(max(len(links), 1)) as pool:
        return [one if isinstance(one, state.Server) and one.claim and one.claim.name == wish.peer else None
                for one in pool.map(ask_peer, links)]
