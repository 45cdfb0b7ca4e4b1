"""Tests that the newest backup can be restored: restores it with all of its WAL into this pod, and runs a query. The result is the
container's termination message, as JSON. Usage: python3 -m backup.rehearsal SETTINGS"""
import contextlib
import json
import sys
import time
from typing import Any

import psycopg2

from .. import contract, paths, programs, termination
from . import catalog, pgbackrest, recovery, restore, stores

LONGEST_RESULT = 200
MOST_FILES = 3
# With sharding, the sharded tables in the database `app` are empty. This option makes a test query on such a table fail, as the
# application's own query would (shards/empty.py).
WITH_GUARDS = "-c scalableapp.guards=client"


def first_value(query: str) -> str:
    """Returns the query's first value. The query comes from the spec, so it runs as the application's role and not as the superuser."""
    try:
        with contextlib.closing(recovery.connect("app", "app", WITH_GUARDS)) as connection:
            cursor = connection.cursor()
            cursor.execute(query)
            row = cursor.fetchone() if cursor.description else None
    except psycopg2.Error as error:
        raise recovery.failure("the query failed: " + (error.diag.message_primary or str(error).strip())[:LONGEST_RESULT]) from None
    if not row or row[0] is None or row[0] is False:
        raise recovery.failure("the query returned " + ("no row" if not row else "NULL" if row[0] is None else "false"))
    return ("true" if row[0] is True else str(row[0]))[:LONGEST_RESULT]


def rehearse(settings: contract.RehearsalSettings) -> dict[str, Any]:
    if missing := programs.find():
        raise recovery.failure("the image has no " + ", ".join(missing))
    repository, configuration = settings.repository, pgbackrest.Configuration("rehearsal")
    options = stores.bucket_options(repository) if stores.kind_of(repository) else restore.pod_options(repository.host)
    configuration.write({**options, "pg1-path": settings.data_directory})
    backups = catalog.read(configuration)
    if backups and backups[-1].state is catalog.State.DAMAGED:  # a restore would hide the damage by using an earlier backup
        raise recovery.failure(f"the backup {backups[-1].label} has damaged pages, in "
                               + ", ".join(catalog.damaged_files(configuration, backups[-1].label)[:MOST_FILES]))
    with recovery.recovered(configuration, settings.data_directory, None, backups=backups) as restored:
        restore.remove_certificate()
        return {**contract.encode(restored), "result": first_value(settings.query)}


def main() -> None:
    settings = contract.load(contract.RehearsalSettings, sys.argv[1])
    started = time.monotonic()
    try:
        result = rehearse(settings)
    except pgbackrest.Problem as problem:
        result = {"error": str(problem)}
    report = json.dumps({**result, "seconds": round(time.monotonic() - started)})
    paths.report_at_exit(report)
    print(report)
    sys.exit(1 if "error" in result else 0)


if __name__ == "__main__":
    with termination.reported():
        main()
