"""Finds the programs of PostgreSQL in the user's image."""
import glob
import os
import shutil

NEEDED = ("postgres", "initdb", "pg_ctl", "pg_isready", "pg_controldata", "pg_basebackup", "pg_rewind")


def find() -> list[str]:
    """Extends the PATH, outside of which Debian's packages leave them. Returns the missing ones."""
    if shutil.which("postgres") is None:
        folders = glob.glob("/usr/lib/postgresql/*/bin") + ["/usr/local/pgsql/bin"]
        os.environ["PATH"] = os.pathsep.join([*folders, os.environ.get("PATH", "")])
    return [name for name in NEEDED if shutil.which(name) is None]
