"""member.py patroni.yml: runs Patroni, once it is sure that the image fits the data. What does not is said in the container's
termination message, which the operator shows to people."""
import glob
import json
import os
import shutil
import subprocess
import sys

import first_member
import time_zone

PROGRAMS = ("postgres", "initdb", "pg_ctl", "pg_isready", "pg_controldata", "pg_basebackup", "pg_rewind")
# The operator blames the image for the exit code that shells give for a missing command.
NOT_FOUND = 127
# PostgreSQL stops when it cannot make the next WAL segment of 16 MiB.
LEAST_FREE_BYTES = 32 << 20


def refuse(message, exit_code=1):
    with open("/dev/termination-log", "w", encoding="utf-8") as log:
        log.write(message)
    print(message, file=sys.stderr)
    sys.exit(exit_code)


def find_programs():
    """Debian's packages leave them outside of the PATH."""
    if shutil.which("postgres") is None:
        folders = glob.glob("/usr/lib/postgresql/*/bin") + ["/usr/local/pgsql/bin"]
        os.environ["PATH"] = os.pathsep.join([*folders, os.environ.get("PATH", "")])
    missing = [name for name in PROGRAMS if shutil.which(name) is None]
    if missing:
        refuse(f"the image has no {', '.join(missing)}", NOT_FOUND)


def check_version(data):
    """A data folder can only be read by the major version that made it."""
    with open(os.path.join(data, "PG_VERSION"), encoding="ascii") as file:
        of_data = file.read().strip()
    of_image = subprocess.run(["postgres", "--version"], capture_output=True, text=True, check=True).stdout.split()[2]
    if of_image.split(".")[0] != of_data:
        refuse(f"the data is of PostgreSQL {of_data}, and the image has {of_image}: choose an image of PostgreSQL {of_data}")


def begin_anew(data, settings):
    """A cluster whose making was cut off lacks users that nobody makes later, and every other member waits for it."""
    shutil.rmtree(data + ".incomplete", ignore_errors=True)
    os.rename(data, data + ".incomplete")
    print(f"{data} was never finished: it is {data}.incomplete now, and made anew", flush=True)
    noted = first_member.read_notes(settings).get(first_member.NOTE)
    if noted == "":  # and no system identifier: this member was making the first one
        first_member.take_back(settings)
    if noted is not None:  # else it is data that somebody brought along
        shutil.rmtree(data + ".incomplete")


def publish_tags(ha, volume, tags):
    """ha: Patroni's class. Its tags reach the operator, which cannot see how full a volume is."""
    configured = ha.get_effective_tags

    def with_ours(self):
        full = shutil.disk_usage(volume).free < LEAST_FREE_BYTES
        return {**configured(self), **tags, **({"diskFull": True} if full else {})}

    ha.get_effective_tags = with_ours


def prepare(file):
    from patroni.dcs.kubernetes import Kubernetes
    from patroni.ha import Ha
    from patroni.postgresql.config import ConfigHandler

    with open(file, encoding="utf-8") as text:
        settings = json.load(text)
    data = settings["postgresql"]["data_dir"]
    find_programs()
    if os.path.exists(os.path.join(data, "PG_VERSION")):
        if os.path.exists(os.path.join(data, "complete")):
            check_version(data)
        else:
            begin_anew(data, settings)
    else:
        first_member.take_back_own(settings, os.environ["PATRONI_NAME"])
    first_member.sign_notes(Kubernetes, settings, os.environ["PATRONI_NAME"])
    tags = {}
    time_zone.guard(ConfigHandler, os.path.join(data, "postgresql.conf"), tags)
    publish_tags(Ha, os.path.dirname(data), tags)


if __name__ == "__main__":  # Patroni starts PostgreSQL by a Python that reads this file again
    if os.path.isfile(sys.argv[-1]):
        prepare(sys.argv[-1])
    from patroni.__main__ import main

    main()
