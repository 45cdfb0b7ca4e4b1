"""Implements `kubectl scalableapp sql --all-shards`: runs one query in every database that holds shards, so that no row counts twice."""
import concurrent.futures
import contextlib
import json
import re
import time
from collections.abc import Iterator, Mapping
from typing import Any

import psycopg2
from psycopg2 import extensions

from .. import contract, logins, sql
from ..mover import Problem, catalog, some, source
from . import APPLICATION, records, shard_name, split, tables
from .clusters import Clusters

MOST_ROWS = 10000  # the row limit for each database
QUERY_SECONDS = 60
SWITCH_SECONDS = 10
ATTEMPTS = 3
FILTERED = "scalableapp_filtered"  # the alias that limited_to() gives a table whose rows it filters


def fetch(cursor: Any, query: str) -> list[Any]:
    """Runs the query through a PL/pgSQL cursor. A cursor takes one statement, so the query cannot add a COMMIT to leave read-only mode."""
    cursor.execute("CLOSE ALL; DO " + cursor.mogrify("%s", ("DECLARE answer refcursor := 'answer'; BEGIN OPEN answer FOR EXECUTE " +
                                                            cursor.mogrify("%s", (query,)).decode() + "; END",)).decode())
    return sql.rows(cursor, f"FETCH {MOST_ROWS + 1} FROM answer")


def unfiltered_scans(node: Any) -> Iterator[tuple[str, str]]:
    """Yields the schema and the name of each table that an EXPLAIN plan reads without the filter of limited_to()."""
    if "Relation Name" in node and not node["Alias"].startswith(FILTERED):
        yield node["Schema"], node["Relation Name"]
    for child in node.get("Plans", ()):
        yield from unfiltered_scans(child)


def limited_to(cursor: Any, query: str, shards: list[int], count: int, wanted: contract.Tables) -> str:
    """Rewrites the query so that it sees only the rows of `shards`. While the original database `app` is being split into shards, it still
    has the rows of the shards that have moved out. Refuses a query that could reach a sharded table without that filter."""
    sharded = tables.with_key(cursor, wanted.sharded)
    stand_ins = [f"{name} AS NOT MATERIALIZED (SELECT * FROM {qualified} {FILTERED} "
                 f"WHERE {table.shard_of(count)} = ANY('{split.array(shards)}'))"
                 for table in sharded for name, qualified in sql.rows(
                     cursor, "SELECT quote_ident(relname), format('%%s.%%I', relnamespace::regnamespace, relname) FROM pg_class "
                             "WHERE oid = ANY(%s::oid[]) AND pg_table_is_visible(oid)", list({table.oid, *table.leaves}))]
    if stand_ins:
        query = f"WITH {', '.join(stand_ins)} SELECT * FROM ({query.rstrip().rstrip(';')}\n) AS answer"
    plan = fetch(cursor, "EXPLAIN (VERBOSE, FORMAT JSON) " + query)[0][0]
    oids = [oid for table in sharded for oid in (table.oid, *table.leaves)]
    outdated = sql.rows(cursor, "SELECT nspname, relname FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace "
                                "WHERE c.oid = ANY(%s::oid[])", [*oids, *tables.materialized_views(cursor, oids)])
    functions = sql.rows(cursor, "SELECT DISTINCT proname FROM pg_proc p WHERE oid >= 16384 AND provolatile <> 'i' AND NOT " +
                         catalog.IN_EXTENSION.format("pg_proc", "p.oid"))
    found = [".".join(name) for name in set(outdated) & set(unfiltered_scans(json.loads(plan)[0]["Plan"]))]
    found += [name + "()" for name, in functions if re.search(rf'\b{re.escape(name)}(\\")?\(', plan)]
    if found:
        raise Problem(f"{some(sorted(found))} could count rows twice during the split: name the sharded tables without a schema, a view "
                      "or a function, or wait until the split has ended")
    return query


def query_one(host: str, database: str, query: str, part: tuple[list[int], int, contract.Tables] | None) -> dict[str, Any]:
    """Runs the query in one database with the application's rights. `part`, if set, has the last three arguments of limited_to()."""
    try:
        connection = psycopg2.connect(host=host, dbname=database, user=logins.POOLER, password=logins.poolers_password(),
                                      connect_timeout=5, application_name="scalableapp-sql", client_encoding="UTF8")
        with contextlib.closing(connection):
            connection.set_session(readonly=True)
            as_text = extensions.new_type(tuple(extensions.string_types), "TEXT", lambda value, _: value)
            extensions.register_type(extensions.new_type(extensions.JSON.values, "PLAN", lambda value, _: value), connection)
            cursor = connection.cursor()
            cursor.execute(f"SET statement_timeout = '{QUERY_SECONDS}s'")
            query = limited_to(cursor, query, *part) if part else query
            extensions.register_type(as_text, connection)
            rows = fetch(cursor, query)
            if len(rows) > MOST_ROWS:
                return {"error": f"more than {MOST_ROWS} rows: add a LIMIT"}
            return {"columns": [column.name for column in cursor.description], "rows": rows}
    except (Problem, psycopg2.Error) as error:
        return {"error": source.text_of(error)}


def settled_map(clusters: Clusters, hosts: Mapping[str, contract.Hosts], count: int) -> list[records.Record]:
    """Returns each shard's location. A shard that is switching to another cluster is closed to clients (FENCED), and its old copy may lack
    the latest writes. So this first waits until no shard is closed."""
    deadline = time.monotonic() + SWITCH_SECONDS
    while True:
        clusters.refresh(hosts)
        located = records.locate(clusters.records)
        names = [shard_name(number) for number in range(count)]
        if not (closed := [name for name in names if name not in located or located[name].state == records.FENCED]):
            return [located[name] for name in names]
        if time.monotonic() > deadline:
            raise Problem(f"no cluster serves {some(closed)} at the moment: see `kubectl scalableapp shards`")
        time.sleep(0.2)


def query_once(clusters: Clusters, hosts: Mapping[str, contract.Hosts], shards: list[records.Record], query: str) -> list[dict[str, Any]]:
    """Runs the query once in each database that has shards. The shards that are not split off yet share the original database `app`."""
    in_app = [number for number, record in enumerate(shards) if record.is_in_app]
    wanted = split.requested(clusters[0]) if 0 < len(in_app) < len(shards) else None
    databases = {record.database: hosts[str(record.cluster)].write for record in shards}

    def ask(database: str) -> dict[str, Any]:
        part = (in_app, len(shards), wanted) if wanted and database == APPLICATION else None
        return {"database": database, **query_one(databases[database], database, query, part)}

    with concurrent.futures.ThreadPoolExecutor(4) as pool:
        return list(pool.map(ask, databases))


def query_all(clusters: Clusters, routing: dict[str, Any], query: str) -> dict[str, Any]:
    """Runs the query in all shards. If it fails anywhere and a shard has moved meanwhile, it is retried with the new locations."""
    hosts = {number: contract.parse(contract.Hosts, one) for number, one in routing["hosts"].items()}
    shards = settled_map(clusters, hosts, routing["logicalShards"])
    for _ in range(ATTEMPTS):
        asked, results = shards, query_once(clusters, hosts, shards, query)
        if not any("error" in one for one in results) or (shards := settled_map(clusters, hosts, len(asked))) == asked:
            break
    return {"results": results}
