"""Finds the programs of PostgreSQL in the user's image."""
import glob
import os
import re
import shutil
import subprocess

NEEDED = ("postgres", "initdb", "pg_ctl", "pg_isready", "pg_controldata", "pg_basebackup", "pg_rewind")


def find() -> list[str]:
    """Puts PostgreSQL's programs first in the PATH, ahead of Debian's slow Perl wrappers. Returns the missing ones."""
    server = shutil.which("postgres")
    folders = [os.path.dirname(server)] if server else glob.glob("/usr/lib/postgresql/*/bin") + ["/usr/local/pgsql/bin"]
    os.environ["PATH"] = os.pathsep.join([*folders, os.environ.get("PATH", "")])
    return [name for name in NEEDED if shutil.which(name) is None]


def major_version() -> str:
    return str(re.findall(r"\d+", subprocess.run(["postgres", "--version"], capture_output=True, text=True, check=True).stdout)[0])
