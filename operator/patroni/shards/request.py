"""Runs a sharding command of the kubectl plugin on the primary of PostgreSQL cluster 0, and prints the result as JSON.

Usage: python3 -m shards.request check | split | discard | overwrite TABLE | sql QUERY"""
import json
import sys
from typing import Any

import psycopg2

from .. import contract, sql
from ..mover import Problem, source
from . import APPLICATION, check, number_of, query, records, rehearsal, repair, split, workload
from .clusters import Clusters
from .shared import protection


def read_settings() -> tuple[dict[str, Any], dict[str, Any]]:
    with sql.superuser() as cursor:
        found = sql.rows(cursor, records.EXISTS)[0][0] and sql.rows(cursor, "SELECT routing, tables FROM public.scalableapp_sharding")[0]
    if not found or not found[1]:
        raise Problem("the shards have no names yet: try again in a moment")
    # In a standby region, this replicated table names the primary region's hosts. Dropping the domain makes them resolve to local Services.
    return {**found[0], "hosts": records.hosts_in(found[0], "")}, found[1]


def check_shards(clusters: Clusters, count: int, tables: contract.Tables) -> dict[str, Any]:
    """Checks the schema after the split. One shard is enough, because differences between shards are reported separately."""
    serving = [record for name, record in records.locate(clusters.records).items()
               if number_of(name) is not None and record.state == records.ACTIVE]
    if not serving:
        raise Problem("no shard can be read yet: see the condition ShardsPlaced")
    first = min(serving, key=lambda record: number_of(record.name) or 0)
    with clusters[first.cluster].connect(first.name) as shard, clusters[0].connect(APPLICATION) as app:
        return {"objections": check.after_split(shard, app, tables, count), "statements": [], "unchecked": [],
                "warnings": list(check.warnings(shard, tables)), "estimate": "", "isSplit": True}


def check_schema(clusters: Clusters, count: int, tables: contract.Tables, then_split: bool, forget: bool) -> dict[str, Any]:
    if not any(record.state == records.UNSPLIT for record in clusters.records):
        if then_split:
            raise Problem("no shard is in the database `app`, so there is nothing to split")
        return check_shards(clusters, count, tables)
    has_begun = split.requested(clusters[0]) is not None
    with clusters[0].connect(APPLICATION) as cursor:
        objections = check.objections(cursor, tables, count, reads_rows=True) or rehearsal.objections(clusters[0], cursor, tables, count)
        seen = workload.Report() if has_begun else workload.check(cursor, tables, forget)
        found = {"objections": objections, "statements": seen.failing, "unchecked": seen.unchecked,
                 "warnings": list(check.warnings(cursor, tables)), "estimate": "" if objections else check.estimate(cursor, tables, count),
                 "isSplit": has_begun}
    if then_split and not objections and not seen.failing:
        clusters[0].cursor.execute("SET synchronous_commit = on; UPDATE public.scalableapp_sharding SET split = coalesce(split, tables)")
    return found


def discard(clusters: Clusters) -> dict[str, Any]:
    """Lets the old copies of moved shards be dropped, by changing their state from KEPT to COMPARED. A shard's newest copy is untouched."""
    located = records.locate(clusters.records)
    kept = [record for record in clusters.records
            if record.state == records.KEPT and record.name in located and located[record.name].epoch > record.epoch]
    for record in kept:
        clusters[record.cluster].cursor.execute("UPDATE public.scalableapp_shards SET state = %s, note = %s WHERE name = %s AND epoch = %s "
                                                "AND state = %s",
                                                (records.COMPARED, repair.DISCARDED, record.name, record.epoch, records.KEPT))
    return {"discarded": [{"name": record.name, "cluster": record.cluster} for record in kept]}


def answer(verb: str, *words: str) -> dict[str, Any]:
    routing, tables = read_settings()
    clusters = Clusters(exclusive=False)
    clusters.refresh({number: contract.parse(contract.Hosts, hosts) for number, hosts in routing["hosts"].items()})
    if verb == "sql":
        return query.query_all(clusters, routing, words[0])
    if clusters[0].value("SELECT pg_is_in_recovery()"):
        raise Problem("this region follows the other one: run this in the primary region")
    if verb == "discard":
        return discard(clusters)
    if verb == "overwrite":
        return protection.overwrite(clusters, contract.parse(contract.Tables, tables), words[0])
    found = check_schema(clusters, routing["logicalShards"], contract.parse(contract.Tables, tables), verb == "split", "forget" in words)
    return {**found, "tables": tables}


def main() -> None:
    try:
        print(json.dumps(answer(*sys.argv[1:])))
    except (Problem, psycopg2.Error) as error:
        sys.exit(source.text_of(error))


if __name__ == "__main__":
    main()
