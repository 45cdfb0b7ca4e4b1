"""member_stand_in.py SETTINGS DATA: a primary's part in backups without Patroni, which needs an API server."""
import os
import sys
import time

import psycopg2
from scalableapp import certificates, contract, http_api
from scalableapp.backup import archiver

certificates.Certificates(["pg-0.pg"]).refresh(time.time())
archiver.STALLED_SECONDS, archiver.CHECK_EVERY_SECONDS = 3, 1
own, member = archiver.Archiver(sys.argv[2]), {"name": "pg-0", "role": "leader", "state": "running", "timeline": 1}
http_api.serve({"GET /cluster": lambda _: (200, {"members": [member]}), "GET /archived": lambda _: (200, archiver.archived(sys.argv[2]))})
while True:
    settings = contract.load(contract.MemberSettings, sys.argv[1])
    member["host"] = "10.0.0.2" if os.path.exists(sys.argv[1] + ".replaced") else "10.0.0.1"  # only reported
    try:
        member["tags"] = contract.encode(contract.Tags(backup_server=True, archive=own.follow(settings, True)))
    except psycopg2.OperationalError:
        member["tags"] = {}
    time.sleep(0.2)
