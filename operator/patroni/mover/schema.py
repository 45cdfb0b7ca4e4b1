"""Copies a schema with pg_dump. Everything goes to one owner, because the source's roles do not exist here."""
import os
import re
import shutil
import subprocess

import paths
from mover import Problem

# Lines of `pg_restore --list`, such as "2; 3079 16385 EXTENSION - citext".
KIND = r"\d+; \d+ \d+ "
OF_PUBLIC_SCHEMA = re.compile(KIND + r"(SCHEMA - public|COMMENT - SCHEMA public) ")
SCHEMAS = re.compile(KIND + r"SCHEMA ")
NEEDS_SUPERUSER = re.compile(KIND + r"(EXTENSION|COMMENT - EXTENSION|EVENT TRIGGER|COMMENT - EVENT TRIGGER) ")


def run(*words: str) -> str:
    if shutil.which(words[0]) is None:
        raise Problem(f"the image has no {words[0]}: use one that has PostgreSQL's client programs")
    done = subprocess.run(words, capture_output=True, text=True, errors="replace", check=False)
    if done.returncode != 0:
        raise Problem("cannot copy the schema: " + " ".join(done.stderr.strip().split("\n")[:2]))
    return done.stdout


def copy(conninfo: str, database: str, owner: str, target: str = "") -> None:
    """target: its connection string; empty: the database on the local server."""
    into = ["--dbname=" + target] if target else ["--host=" + paths.SOCKETS, "--username=postgres", "--dbname=" + database]
    dump = os.path.join(paths.WORK, database + ".schema")
    run("pg_dump", "--schema-only", "--format=custom", "--no-publications", "--no-subscriptions", "--no-security-labels",
        "--no-password", "--file=" + dump, "--dbname=" + conninfo)
    entries = [line for line in run("pg_restore", "--list", dump).split("\n") if not OF_PUBLIC_SCHEMA.match(line)]
    special = [line for line in entries if NEEDS_SUPERUSER.match(line)]
    # An extension needs its schema, tables need the extensions, and an event trigger needs its function.
    for lines, role in (([line for line in entries if SCHEMAS.match(line)], owner),
                        ([line for line in special if "EVENT TRIGGER" not in line], "postgres"),
                        ([line for line in entries if not SCHEMAS.match(line) and not NEEDS_SUPERUSER.match(line)], owner),
                        ([line for line in special if "EVENT TRIGGER" in line], "postgres")):
        if lines:
            paths.write_private(database + ".list", "\n".join(lines) + "\n")
            run("pg_restore", "--exit-on-error", "--no-owner", "--no-privileges", "--no-tablespaces", "--role=" + role,
                "--use-list=" + os.path.join(paths.WORK, database + ".list"), *into, dump)
    os.remove(dump)
