"""mover_stand_in.py SETTINGS DATA: a primary's part in sharding without Patroni, which needs an API server. Writes its tag to `tag`.
Beside `sharding`, the settings have `poolers`, and may have `dieAfter` and `skip`: a function after which the process dies, and those
that do nothing."""
import contextlib
import json
import logging
import os
import pkgutil
import sys
import threading
import time
from typing import Any

import psycopg2
from scalableapp import contract
from scalableapp.shards import coordinator, member
from scalableapp.shards.shared import replicator


def settings() -> dict[str, Any]:
    with open(sys.argv[1], encoding="utf-8") as file:
        return dict(json.load(file))


def replace(path: str, dies: bool) -> None:
    owner_path, _, name = path.rpartition(".")
    owner = pkgutil.resolve_name("scalableapp." + owner_path)
    function = getattr(owner, name)

    def replacement(*arguments: Any, **options: Any) -> None:
        if dies:
            function(*arguments, **options)
            os._exit(9)

    setattr(owner, name, replacement)


def beside() -> None:
    own = member.Member(sys.argv[2])
    while True:
        with contextlib.suppress(psycopg2.OperationalError):
            own.follow(True, True)
        with open("tag.new", "w", encoding="utf-8") as file:
            json.dump(contract.encode(shared.report(mover.tag)), file)
        os.replace("tag.new", "tag")
        time.sleep(0.1)


def share_tables() -> None:
    while True:
        shared.follow(contract.parse(contract.Sharding, settings()["sharding"]), mover.tag)
        time.sleep(0.3)


logging.basicConfig(level=logging.INFO, format="%(asctime)s mover: %(message)s")
coordinator.POLL_SECONDS, coordinator.RETRY_MOVE_SECONDS, coordinator.LONGEST_RETRY_SECONDS, member.EVERY_SECONDS = 0, 1, 1, 3600
for skipped in settings().get("skip", ()):
    replace(skipped, dies=False)
if settings().get("dieAfter"):
    replace(settings()["dieAfter"], dies=True)
mover = coordinator.Coordinator(lambda: contract.parse(contract.Sharding, settings()["sharding"]), lambda: settings()["poolers"])
shared, replicator.WARN_SECONDS = replicator.Replicator(), settings().get("warnSeconds", replicator.WARN_SECONDS)
threading.Thread(target=beside, daemon=True).start()
threading.Thread(target=share_tables, daemon=True).start()
while True:
    mover.follow()
    time.sleep(0.3)
