"""python3 -m backup.rehearsal SETTINGS: restores the newest backup with all of its WAL into this pod and runs a query. The result
is the container's termination message, as JSON."""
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
WITH_GUARDS = "-c scalableapp.guards=client"  # a sharded table is empty in `app`, so a query of it proves nothing (shards/empty.py)


def first_value(query: str) -> str:
    """Runs the query as the application's role, because it comes from the spec and must not have the superuser's rights."""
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
