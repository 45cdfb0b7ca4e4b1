"""member.py patroni.yml: runs Patroni, once it is sure that the image fits the data. What does not is said in the container's
termination message, which the operator shows to people."""
import json
import os
import shutil
import subprocess
import sys
import time
from typing import Any

from scalableapp import data_directory, diverged_wal, first_member, handover, missed_reload, paths, programs, release, time_zone

# The operator blames the image for the exit code that shells give for a missing command.
NOT_FOUND = 127
# PostgreSQL stops when it cannot make the next WAL segment of 16 MiB.
LEAST_FREE_BYTES = 32 << 20
DIVERGED_WAL = "diverged-wal"  # a directory beside the data directory


def refuse(message, exit_code=1):
    paths.report_at_exit(message)
    print(message, file=sys.stderr)
    sys.exit(exit_code)


def check_version(data):
    """A data folder can only be read by the major version that made it."""
    with open(os.path.join(data, "PG_VERSION"), encoding="ascii") as file:
        of_data = file.read().strip()
    if (of_image := programs.major_version()) != of_data:
        refuse(f"the data is of PostgreSQL {of_data}, and the image has {of_image}: choose an image of PostgreSQL {of_data}; "
               "from there, another version needs `database.upgradeTo`")


def publish_tags(ha, volume, tags, checks, duties, region):
    """ha: Patroni's class. Its tags reach the operator, which cannot see how full a volume is."""
    configured = ha.get_effective_tags

    def with_ours(self):
        full = shutil.disk_usage(volume).free < LEAST_FREE_BYTES
        return {**configured(self), **tags, **checks.tags(), **duties.tags(), **({"region": region.tag} if region and region.tag else {}),
                **diverged_wal.tags(os.path.join(volume, DIVERGED_WAL)), **({"diskFull": True} if full else {})}

    ha.get_effective_tags = with_ours


def options_of_newer_versions(options: list[Any], usage: str) -> list[Any]:
    """usage: initdb's help. A node may have huge pages that the pod may not use, and PostgreSQL then dies of a bus error. The builtin
    locale sorts the same in every image."""
    is_default = {"locale": "C.UTF-8"} in options and not any("locale-provider" in option for option in options)
    return [*([{"set": "huge_pages=off"}] if "--set" in usage else []),
            *([{"locale-provider": "builtin"}, {"builtin-locale": "C.UTF-8"}] if is_default and "--builtin-locale" in usage else [])]


def complete_initdb(bootstrap: Any) -> None:
    """bootstrap: Patroni's class."""
    initdb = bootstrap._initdb

    def with_our_options(self: Any, options: list[Any]) -> Any:
        usage = subprocess.run(["initdb", "--help"], capture_output=True, text=True, check=False).stdout
        if initdb(self, [*options, *options_of_newer_versions(options, usage)]):
            return True
        paths.report_at_exit("initdb failed: check that the image has the locale of `database.locale`; the pod's log has the cause")
        return False

    bootstrap._initdb = with_our_options


def own_certificates(names: list[str]) -> Any:
    """None if a patch has removed the CA's volume, or an earlier operator made the pod."""
    from scalableapp import certificates

    if not os.path.exists(certificates.CA):
        return None
    own = certificates.Certificates([name.replace("$POD", os.environ["PATRONI_NAME"]) for name in names])
    try:
        own.refresh(time.time())
    except OSError as error:
        refuse(f"{error}: delete that Secret, and the operator creates a new CA")
    return own


def join_regions(volume: str, data: str, checks: Any) -> Any:
    """None without `geo.regions`, whose optional Secret is mounted as a folder in every region."""
    if not os.path.isdir(os.path.join(paths.MOUNTS, "regions")):
        return None
    from scalableapp.regions import hooks
    from scalableapp.regions.member import Member

    member = Member(volume, checks)
    hooks.install(member, data)
    return member


def prepare(file):
    # Not at the top: each start of PostgreSQL imports this file again.
    from scalableapp import agent, collation, duties, image_support, logins, server_log
    from scalableapp.backup import restore
    from scalableapp.pooler import member as poolers
    from patroni.api import RestApiHandler
    from patroni.dcs.kubernetes import Kubernetes
    from patroni.ha import Ha
    from patroni.postgresql import Postgresql
    from patroni.postgresql.bootstrap import Bootstrap
    from patroni.postgresql.config import ConfigHandler
    from patroni.postgresql.rewind import Rewind
    from scalableapp.upgrade import kept

    with open(file, encoding="utf-8") as text:
        settings = json.load(text)
    data = settings["postgresql"]["data_dir"]
    volume = os.path.dirname(data)
    if missing := programs.find():
        refuse(f"the image has no {', '.join(missing)}", NOT_FOUND)
    data_directory.repair(data, lambda: first_member.read_notes(settings).get(first_member.NOTE))
    kept.set_aside_if_replaced(data, lambda: first_member.read_notes(settings))
    data_directory.remove_lock_files(data, settings["postgresql"]["parameters"]["unix_socket_directories"])
    if os.path.exists(os.path.join(data, "PG_VERSION")):
        check_version(data)
    else:
        first_member.take_back_own(settings, os.environ["PATRONI_NAME"])
    first_member.sign_notes(Kubernetes, settings, os.environ["PATRONI_NAME"])
    data_directory.guard(Bootstrap, Rewind, Postgresql, data)
    diverged_wal.guard(Rewind, data, os.path.join(volume, DIVERGED_WAL))
    handover.guard(Ha)
    missed_reload.guard(Ha, ConfigHandler)
    logins.guard(Postgresql)
    complete_initdb(Bootstrap)
    tags = {"bundle": release.VERSION}
    time_zone.guard(ConfigHandler, os.path.join(data, "postgresql.conf"), tags)
    ours = settings.get("scalableapp", {})
    if not ours.get("reindex"):
        collation.guard(Postgresql, data)
    if "restore" in ours:
        restore.install(Bootstrap, ours["restore"], data)
    own = own_certificates(ours.get("tlsNames", ["localhost"]))
    serves_tls = own is not None and image_support.has_tls()
    image_support.guard(ConfigHandler, data, serves_tls)
    poolers.install(RestApiHandler, settings["kubernetes"]["namespace"], duties.settings_of)
    own_duties = duties.Duties(data, own, serves_tls, settings["kubernetes"]["namespace"])
    own_duties.install(Ha, RestApiHandler)
    checks = agent.install(Ha, RestApiHandler)
    publish_tags(Ha, volume, tags, checks, own_duties, join_regions(volume, data, checks))
    server_log.install()


if __name__ == "__main__":  # Patroni starts PostgreSQL by a Python that reads this file again
    if os.path.isfile(sys.argv[-1]):
        prepare(sys.argv[-1])
    from patroni.__main__ import main

    main()
