"""guard_stand_in.py STATE DATA: a member's part in a guarded migration, behind Patroni's own REST API. Patroni's loop needs an API
server, so the file STATE has what it would know: the settings, the role and the other members."""
import json
import os
import sys
import threading
import time
from types import SimpleNamespace

import psycopg2
from patroni.api import RestApiHandler, RestApiServer
from scalableapp import contract, duties, paths
from scalableapp.patching import add_route

ha = SimpleNamespace()


def read_state() -> None:
    with open(sys.argv[1], encoding="utf-8") as file:
        state = json.load(file)
    ha.patroni = SimpleNamespace(config=SimpleNamespace(dynamic_configuration={"scalableapp": json.dumps(state["settings"])}))
    ha.state_handler = SimpleNamespace(name="own", state="running", role=state["role"], bootstrapping=False)
    ha.cluster = SimpleNamespace(members=[SimpleNamespace(name=host, api_url=f"http://{host}:8008/patroni", tags=state.get("tags", {}))
                                          for host in state["others"]])


read_state()
own = duties.Duties(sys.argv[2], None, False, "shop")
add_route(RestApiHandler, "do_POST_password", own.set_password)
add_route(RestApiHandler, "do_POST_statements", own.list_statements)
add_route(RestApiHandler, "do_GET_guard", lambda request: request._write_json_response(200, contract.encode(own.tags()[0].guard)))
RestApiServer(SimpleNamespace(ha=ha), {"listen": paths.LISTEN + ":8008", "auth": "operator:" + os.environ["AGENT_PASSWORD"]}).start()
threading.Thread(target=own.repeat, args=(ha, own.watch_locks), daemon=True).start()
while True:  # faster than a member's loop
    read_state()
    try:
        own.guard_migration(ha, duties.settings_of(ha))
    except psycopg2.OperationalError:
        pass
    time.sleep(0.1)
