"""Shared code for the Jobs that perform a major PostgreSQL upgrade."""
import json
import logging
import os
import signal
import subprocess
import sys
from collections.abc import Callable
from typing import Any

from .. import contract, paths, programs, termination

UNCHANGED = 3  # The exit code that tells the operator that the database is unchanged and that a retry is useless.
MEMBER_SETTINGS = os.environ.get("SCALABLEAPP_MEMBER_SETTINGS", "/etc/patroni/patroni.yml")


class Refusal(Exception):
    """An error that left the database unchanged. Its message goes into the ScalableApp's status."""


def require_image(major: str, field: str) -> None:
    if missing := programs.find():
        raise Refusal(f"{field} has no {', '.join(missing)}")
    if (found := programs.major_version()) != major:
        raise Refusal(f"{field} has PostgreSQL {found} instead of {major}: correct `database.image` or `database.upgradeTo`")


def run(*words: str, **options: Any) -> str:
    done = subprocess.run(words, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace", check=False, **options)
    if done.returncode != 0:
        print(done.stdout, file=sys.stderr)
        raise Refusal(f"{os.path.basename(words[0])} failed: " + " ".join(done.stdout.strip().split("\n")[:2]))
    return str(done.stdout)


@termination.reported()
def main(program: Callable[[contract.UpgradeSettings, dict[str, Any]], None]) -> None:
    """Runs `program` with the operator's settings for the Job and a member's Patroni configuration."""
    logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s: %(message)s")
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(128 + signal.SIGTERM))  # process 1 would otherwise ignore SIGTERM
    with open(MEMBER_SETTINGS, encoding="utf-8") as file:
        member = json.load(file)
    try:
        program(contract.parse(contract.UpgradeSettings, json.loads(sys.argv[1])), member)
    except Refusal as refusal:
        logging.error("%s", refusal)
        paths.report_at_exit(str(refusal))
        sys.exit(UNCHANGED)
