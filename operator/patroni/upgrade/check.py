"""python3 -m upgrade.check SETTINGS: rehearses a major upgrade on a temporary copy of the running database, and then takes a backup. The
rehearsal finds problems that `pg_upgrade --check` misses, such as a view that calls a removed function."""
import logging
import os
import time
from typing import Any

import psycopg2

from .. import contract, data_directory, http_api, logins, network
from ..backup import request
from . import convert, job, old_programs

USABLE_SHARE = 0.65  # the share of a volume that data may take: WAL may need a quarter, and some space has to stay free


def rehearse(settings: contract.UpgradeSettings, data: str) -> None:
    about = old_programs.activate()
    network.await_server(settings.primary, 5432)
    job.run(os.path.join(about["programs"], "pg_basebackup"), "--pgdata=" + data, "--checkpoint=fast", "--no-sync", "--no-password",
            "--host=" + settings.primary, "--username=replicator",
            env={**os.environ, "PGPASSWORD": logins.replication_password(), "PGOPTIONS": "-c wal_sender_timeout=5min"})
    needed = 2 * data_directory.size_of(data) / USABLE_SHARE
    if needed > settings.volume_gib << 30:
        raise job.Refusal(f"the volume has to hold the old and the new data: raise `database.storage.sizeGiB` to {(int(needed) >> 30) + 1}")
    os.chmod(data, 0o700)
    started = time.monotonic()
    try:
        convert.convert(data, data + ".new", about, "--link")
    except psycopg2.Error as error:
        raise job.Refusal(str(error.diag.message_primary or error)) from None
    logging.info("the copy was upgraded in %.0f s, without the time to copy its files", time.monotonic() - started)


def check(settings: contract.UpgradeSettings, member: dict[str, Any]) -> None:
    job.require_image(settings.to, "`database.image`")
    if int(settings.to) < int(settings.from_):
        return  # a rollback is not checked, because it has to work when nothing else does
    if settings.follows:
        return  # this standby region only copies the data that the primary region has upgraded
    rehearse(settings, member["postgresql"]["data_dir"])
    try:
        logging.info("took the backup %s", request.back_up(settings.backup, http_api.PORT, full=False)["name"])
    except OSError as error:
        raise job.Refusal(f"the backup failed: {error}") from None


if __name__ == "__main__":
    job.main(check)
