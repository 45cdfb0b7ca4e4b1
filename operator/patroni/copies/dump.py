"""python3 -m copies.dump DATABASE...: dumps databases for a copy of an application, from the backup that `copies.source` has restored.

The dump goes to stdout in the format of stream.py. It omits passwords, subscriptions, user mappings and scheduled jobs, so that it gives no
access to other systems."""
import fcntl
import json
import os
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from typing import Any

from psycopg2 import extensions

from .. import guard, paths, sql
from ..backup import recovery
from ..mover import Problem, access, contents, environment, later_tables
from . import locks, privileges, run_program, source, stream

READER = "scalableapp-copy"
EXTENSIONS = ("SELECT extname, nspname, rolsuper FROM pg_extension e JOIN pg_namespace n ON n.oid = extnamespace "
              "JOIN pg_roles r ON r.oid = extowner ORDER BY e.oid")
NOT_COPIED = """
    SELECT 'the event trigger ' || evtname FROM pg_event_trigger WHERE evtname !~ '^scalableapp_'
    UNION ALL SELECT DISTINCT 'the logins at the foreign server ' || srvname FROM pg_user_mappings
    UNION ALL SELECT 'the publication ' || pubname FROM pg_publication WHERE pubname !~ '^scalableapp_'
    UNION ALL SELECT 'the subscription ' || subname FROM pg_subscription JOIN pg_database d ON d.oid = subdbid
              WHERE datname = current_database() AND subname !~ '^scalableapp_'
    UNION ALL SELECT 'the jobs of pg_cron' FROM pg_extension WHERE extname = 'pg_cron'"""


def create_reader(cursor: Any, databases: list[str]) -> None:
    """Creates the role that pg_dump logs in as. It is not a superuser, because reading a table can run its owner's functions."""
    if not sql.rows(cursor, "SELECT FROM pg_roles WHERE rolname = %s", READER):
        sql.run(cursor, "CREATE ROLE {0} LOGIN BYPASSRLS IN ROLE pg_read_all_data; ALTER ROLE {0} SET lo_compat_privileges = on", READER)
    for name in databases:
        sql.run(cursor, "GRANT CONNECT ON DATABASE {0} TO {1}; ALTER DATABASE {0} ALLOW_CONNECTIONS true CONNECTION LIMIT -1", name, READER)


def settings_of(cursor: Any, database: str, role: str | None, left_out: list[str]) -> environment.Settings:
    """Returns the database's stored settings (ALTER DATABASE ... SET). With `role`, returns only those that ALTER ROLE adds or changes."""
    shared = environment.stored(cursor, database, None) if role else {}
    found = {key: value for key, value in environment.stored(cursor, database, role).items() if shared.get(key) != value}
    keys = [key for key in found if "." in key]  # custom settings are left out, because they may hold secrets
    left_out += [f"the setting {key} of {role or database}, which may be a key" for key in keys]
    return {key: value for key, value in found.items() if key not in keys}


def describe(cursor: Any, name: str, left_out: list[str]) -> stream.Database:
    settings = [(key, value, bool(role)) for role in (None, name) for key, value in settings_of(cursor, name, role, left_out).items()]
    left_out += [f"{what} in {name}" for what, in sql.rows(cursor, NOT_COPIED)]
    return stream.Database(name, sql.rows(cursor, EXTENSIONS), settings, contents.filled_views(cursor))


def contents_of(wanted: list[str]) -> stream.Contents:
    with recovery.superuser() as cursor:
        present = [name for name, in sql.rows(cursor, "SELECT datname FROM pg_database WHERE NOT datistemplate AND datname <> 'postgres'")]
        names = [name for name in wanted if name in present]
        create_reader(cursor, names)
    left_out = [f"the database {name}, which is not in `database.databases`" for name in sorted(set(present) - set(wanted))]
    left_out += [f"the database {name}, which the backup does not have yet" for name in wanted if name not in present]
    databases: list[stream.Database] = []
    of_policies: set[str] = set()
    commands = {}
    with recovery.superuser() as server:
        reader = privileges.Reader(server)
        for name in names:
            with recovery.superuser(name) as cursor:
                databases.append(describe(cursor, name, left_out))
                commands[name] = reader.of_database(cursor, name) + [later_tables.INSTALL] * later_tables.are_forced(cursor)
                of_policies.update(role for role, in sql.rows(cursor, "SELECT rolname FROM pg_roles r JOIN pg_policy "
                                                                      "ON r.oid = ANY(polroles)"))
        roles, role_commands = reader.roles()
        settings = {name: {role: found for role in roles if role not in (name, privileges.STAND_IN) and
                           (found := settings_of(server, name, role, left_out))} for name in names}
        # Deletes the stored settings, so that pg_dump does not put them into its archive. This is a temporary server that nobody else uses.
        server.execute("DELETE FROM pg_db_role_setting USING pg_database d WHERE d.oid = setdatabase AND datname = ANY(%s::name[])",
                       (names,))
        return stream.Contents(databases, sorted({*roles, *of_policies}), list(dict.fromkeys(left_out)), role_commands, commands,
                               {name: access.locale_of(server, name) for name in names}, settings)


def archive(database: stream.Database, part: str) -> Iterator[bytes]:
    has_cron = any(name == "pg_cron" for name, _, _ in database.extensions)
    login = extensions.make_dsn(host=recovery.SOCKETS, port=5432, user=READER, dbname=database.name,
                                options=" ".join(f"-c {name}={value}" for name, value in access.NEUTRAL.items()))
    excluded = [guard.SCHEMA, locks.SCHEMA, later_tables.SCHEMA] + ["cron"] * has_cron
    command = ["pg_dump", part, "--format=custom", "--compress=1", "--no-publications", "--no-subscriptions", "--no-security-labels",
               *("--exclude-schema=" + name for name in excluded), "--dbname=" + login]
    with tempfile.TemporaryFile(dir=paths.WORK) as errors:
        with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=errors) as process:
            while process.stdout and (block := process.stdout.read(stream.BLOCK_BYTES)):
                yield block
        if process.returncode != 0:
            errors.seek(0)
            why = re.findall("error: (.*)", errors.read().decode(errors="replace")) or [f"exit code {process.returncode}"]
            raise Problem(f"cannot dump the database {database.name}: " + "; ".join(why[:2])[:300])


def dump() -> dict[str, Any]:
    with open(os.path.join(paths.WORK, source.READY), encoding="utf-8") as ready:
        fcntl.flock(ready, fcntl.LOCK_SH)
        found = contents_of(sys.argv[1:])
        stream.send_contents(sys.stdout.buffer, found)
        for database in found.databases:
            for part in ("--schema-only", "--data-only"):
                stream.send(sys.stdout.buffer, archive(database, part))
        return dict(json.load(ready))


if __name__ == "__main__":
    run_program(dump)
