"""Makes a data directory of this image's version from an older one, with pg_upgrade."""
import contextlib
import fcntl
import glob
import logging
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
from collections.abc import Iterator
from typing import Any

from .. import collation, data_directory, paths, sql
from ..backup import recovery, restore
from ..mover import catalog, some
from . import job, old_programs

# The settings that the new server needs to load the schema.
CARRIED_SETTINGS = ("shared_preload_libraries", "max_locks_per_transaction", "max_prepared_transactions", "wal_level",
                    "max_replication_slots")
LONGEST_DETAIL = 450
FICLONE = 0x40049409  # Linux's ioctl, which `pg_upgrade --clone` uses

logger = logging.getLogger("upgrade")


@contextlib.contextmanager
def running(data: str, program: str, settings: dict[str, str]) -> Iterator[None]:
    server = recovery.Server(data, settings, program)
    try:
        if not server.await_end():
            raise job.Refusal("PostgreSQL does not start: " + server.fatal)
        yield
    finally:
        server.stop()


def refuse_code_of_application(cursor: Any) -> None:
    """Fails if a table definition calls an untrusted function, because pg_upgrade could run that function as a superuser."""
    for database, in sql.rows(cursor, "SELECT datname FROM pg_database WHERE datallowconn"):
        with recovery.superuser(database) as inside:
            if found := catalog.untrusted_functions(inside, catalog.CODE_OF_TABLES):
                raise job.Refusal(f"pg_upgrade would run {some(found)} in {database} as a superuser, for a generated column or a "
                                  "partition key: review the function and run ALTER FUNCTION ... OWNER TO postgres")


def describe(data: str, programs: str) -> tuple[dict[str, str], dict[str, Any]]:
    """Starts the old server, and returns its settings and the pg_database row of template0. The start also runs any pending crash recovery,
    without which pg_upgrade would refuse the data."""
    with running(data, os.path.join(programs, "postgres"), {}), recovery.superuser() as cursor:
        refuse_code_of_application(cursor)
        return (dict(sql.rows(cursor, "SELECT name, setting FROM pg_settings")),
                sql.rows(cursor, "SELECT to_jsonb(d) || jsonb_build_object('encoding', pg_encoding_to_char(encoding)) "
                                 "FROM pg_database d WHERE datname = 'template0'")[0][0])


def initdb(data: str, settings: dict[str, str], template: dict[str, Any]) -> None:
    known = job.run("initdb", "--help")
    options = ["--username=postgres", "--auth-local=peer", "--auth-host=scram-sha-256", "--no-sync", "--encoding=" + template["encoding"],
               "--locale=" + template["datctype"], "--lc-collate=" + template["datcollate"],
               f"--wal-segsize={int(settings['wal_segment_size']) >> 20}"]
    if template.get("datlocprovider") == "i":
        options += ["--locale-provider=icu", "--icu-locale=" + (template.get("datlocale") or template["daticulocale"])]
    elif template.get("datlocprovider") == "b":
        options += ["--locale-provider=builtin", "--builtin-locale=" + template["datlocale"]]
    checksums = "--data-checksums" if settings["data_checksums"] == "on" else "--no-data-checksums"
    options += [option for option in (checksums, "--set=huge_pages=off") if option.split("=")[0] in known]
    job.run("initdb", *options, data)


def why_it_failed(output: str, data: str) -> str:
    """Returns why pg_upgrade failed: the failed check from `output`, followed by the objects that pg_upgrade listed in its *.txt files. If
    it listed none, the last error in its logs follows instead."""
    def content(pattern: str) -> str:
        names = glob.glob(os.path.join(data, "pg_upgrade_output.d", "**", pattern), recursive=True)
        return "\n".join(pathlib.Path(name).read_text(encoding="utf-8", errors="replace") for name in sorted(names))

    logs, objects = content("*.log"), content("*.txt")
    print(logs[-20000:], objects, sep="\n", flush=True)
    explanation = re.split(r"\b(?:fatal|failed)\n|\*failure\*", output)[-1]
    detail = objects or " ".join(re.findall(r"(?:ERROR|FATAL): +(?!the database system).*", logs)[-1:])
    return " ".join(f"{explanation.strip().split('.  ')[0][:LONGEST_DETAIL // 2]}: {detail}".split())[:LONGEST_DETAIL]


def pg_upgrade(old: str, new: str, programs: str, carried: dict[str, str], mode: str) -> None:
    private = {"ssl": "off", "archive_mode": "off", "synchronous_standby_names": "", "logging_collector": "off", "huge_pages": "off",
               "hba_file": os.path.join(recovery.SOCKETS, "hba.conf"), "ident_file": os.devnull}
    if not all(re.fullmatch(r"[-\w,./]*", value) for value in carried.values()):  # pg_upgrade passes these values to a shell
        raise job.Refusal("`shared_preload_libraries` has a name with special characters")

    def options(settings: dict[str, str]) -> str:
        return " ".join(f"-c {name}={value}" for name, value in settings.items())

    done = subprocess.run(["pg_upgrade", mode, "--username=postgres", "--jobs=2", "--old-bindir=" + programs, "--old-datadir=" + old,
                           "--new-bindir=" + os.path.dirname(os.path.realpath(shutil.which("postgres") or "/")), "--new-datadir=" + new,
                           "--old-options=" + options(private), "--new-options=" + options({**private, **carried}),
                           "--socketdir=" + recovery.SOCKETS],
                          cwd=paths.WORK, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace", check=False)
    print(done.stdout, flush=True)
    if done.returncode != 0:
        raise job.Refusal("pg_upgrade: " + why_it_failed(done.stdout, new))


def sorts_differently(about: dict[str, Any]) -> set[str]:
    """Returns the collation libraries that may sort differently in the new image. A new OS release may have patched any of them."""
    if about["system"] and about["system"] == old_programs.system():
        return set()
    both = (about["libraries"][collation.LIBC], collation.of_image()[collation.LIBC])
    return {collation.LIBC, collation.ICU, *(() if all(map(collation.sorts_by_code_point, both)) else (collation.C_UTF8,))}


def copying_mode(folder: str) -> str:
    """Returns --clone if the file system can clone files (XFS and Btrfs, not ext4), else --copy. A clone takes seconds at any size."""
    with tempfile.TemporaryFile(dir=folder) as source, tempfile.TemporaryFile(dir=folder) as target:
        os.write(source.fileno(), bytes(8192))
        try:
            fcntl.ioctl(target, FICLONE, source.fileno())
        except OSError:
            return "--copy"
    return "--clone"


def convert(old: str, new: str, about: dict[str, Any], mode: str) -> None:
    """Converts the data. `about` comes from old_programs.activate(). The modes --copy and --clone leave `old` usable, unlike --link."""
    if shutil.which("pg_upgrade") is None:
        raise job.Refusal("`database.image` has no pg_upgrade")
    settings, template = describe(old, about["programs"])
    carried = {name: settings[name].replace(" ", "") for name in CARRIED_SETTINGS}
    initdb(new, settings, template)
    pg_upgrade(old, new, about["programs"], carried, mode)
    if risks := sorts_differently(about) | collation.at_risk(collation.read(old)):
        with running(new, "postgres", carried), recovery.superuser() as cursor:
            for database, in sql.rows(cursor, "SELECT datname FROM pg_database WHERE datallowconn"):
                with recovery.superuser(database) as inside:
                    collation.rebuild_indexes(inside, risks, logger.info)
    if os.path.exists(os.path.join(old, restore.RECORD)):
        data_directory.sync(shutil.copy(os.path.join(old, restore.RECORD), new))
    data_directory.create_marker(os.path.join(new, data_directory.COMPLETE))
