"""python3 -m shards.request check|split|discard|sql [QUERY]: the kubectl plugin's verbs, on the primary of cluster 0. Prints JSON."""
import concurrent.futures
import contextlib
import json
import sys
from typing import Any

import psycopg2
from psycopg2 import extensions

from .. import contract, logins, sql
from ..mover import Problem, source
from . import APPLICATION, check, number_of, records, rehearsal, repair
from .clusters import Clusters

MOST_ROWS = 10000  # of each shard
QUERY_SECONDS = 60


def read_settings() -> tuple[dict[str, Any], dict[str, Any]]:
    with sql.superuser() as cursor:
        found = sql.rows(cursor, records.EXISTS)[0][0] and sql.rows(cursor, "SELECT routing, tables FROM public.scalableapp_sharding")[0]
    if not found or not found[1]:
        raise Problem("the shards have no names yet: try again in a moment")
    # A region that follows has the primary region's hosts. Without a domain, they are those of this namespace.
    return {**found[0], "hosts": records.hosts_in(found[0], "")}, found[1]


def check_schema(clusters: Clusters, count: int, tables: contract.Tables, then_split: bool) -> dict[str, Any]:
    if not any(record.state == records.UNSPLIT for record in clusters.records):
        raise Problem("no shard is in the database `app`, so there is nothing to split")
    with clusters[0].connect(APPLICATION) as cursor:
        objections = check.objections(cursor, tables, count, reads_rows=True) or rehearsal.objections(clusters[0], cursor, tables, count)
        found = {"objections": objections, "warnings": list(check.warnings(cursor, tables, count)),
                 "estimate": "" if objections else check.estimate(cursor, tables, count)}
    if then_split and not found["objections"]:
        clusters[0].cursor.execute("SET synchronous_commit = on; UPDATE public.scalableapp_sharding SET split = coalesce(split, tables)")
    return found


def discard(clusters: Clusters) -> dict[str, Any]:
    """The mover drops them, and only where a newer copy exists."""
    located = records.locate(clusters.records)
    kept = [record for record in clusters.records
            if record.state == records.KEPT and record.name in located and located[record.name].epoch > record.epoch]
    for record in kept:
        clusters[record.cluster].cursor.execute("UPDATE public.scalableapp_shards SET state = %s, note = %s WHERE name = %s AND epoch = %s "
                                                "AND state = %s",
                                                (records.COMPARED, repair.DISCARDED, record.name, record.epoch, records.KEPT))
    return {"discarded": [{"name": record.name, "cluster": record.cluster} for record in kept]}


def query_one(host: str, database: str, query: str) -> dict[str, Any]:
    """With the application's rights. A cursor takes a single query, so the text cannot end the read-only transaction."""
    try:
        connection = psycopg2.connect(host=host, dbname=database, user=logins.POOLER, password=logins.poolers_password(),
                                      connect_timeout=5, application_name="scalableapp-sql", client_encoding="UTF8")
        with contextlib.closing(connection):
            connection.set_session(readonly=True)
            as_text = extensions.new_type(tuple(extensions.string_types), "TEXT", lambda value, _: value)
            extensions.register_type(as_text, connection)
            cursor = connection.cursor()
            cursor.execute(f"SET statement_timeout = '{QUERY_SECONDS}s'")
            cursor.execute("DO " + cursor.mogrify("%s", ("DECLARE answer refcursor := 'answer'; BEGIN OPEN answer FOR EXECUTE " +
                                                         cursor.mogrify("%s", (query,)).decode() + "; END",)).decode())
            rows = sql.rows(cursor, f"FETCH {MOST_ROWS + 1} FROM answer")
            if len(rows) > MOST_ROWS:
                return {"error": f"more than {MOST_ROWS} rows: add a LIMIT"}
            return {"columns": [column.name for column in cursor.description], "rows": rows}
    except psycopg2.Error as error:
        return {"error": source.text_of(error)}


def query_all(clusters: Clusters, routing: dict[str, Any], query: str) -> dict[str, Any]:
    """Names that still lead to `app` count once."""
    located = records.locate(clusters.records)
    databases = {}
    for name in sorted((name for name in located if number_of(name) is not None), key=lambda name: number_of(name) or 0):
        databases[located[name].database] = routing["hosts"][str(located[name].cluster)]["write"]
    with concurrent.futures.ThreadPoolExecutor(4) as pool:
        answers = pool.map(lambda database: {"database": database, **query_one(databases[database], database, query)}, databases)
    return {"results": list(answers)}


def answer(verb: str, *words: str) -> dict[str, Any]:
    routing, tables = read_settings()
    clusters = Clusters(exclusive=False)
    clusters.refresh({number: contract.parse(contract.Hosts, hosts) for number, hosts in routing["hosts"].items()})
    if verb == "sql":
        return query_all(clusters, routing, words[0])
    if clusters[0].value("SELECT pg_is_in_recovery()"):
        raise Problem("this region follows the other one: run this in the primary region")
    if verb == "discard":
        return discard(clusters)
    return {**check_schema(clusters, routing["logicalShards"], contract.parse(contract.Tables, tables), verb == "split"), "tables": tables}


def main() -> None:
    try:
        print(json.dumps(answer(*sys.argv[1:])))
    except (Problem, psycopg2.Error) as error:
        sys.exit(source.text_of(error))


if __name__ == "__main__":
    main()
