"""Whole members on loopback: the bundle's Patroni with all of its patches, PostgreSQL, and the configuration that the planner writes."""
import contextlib
import copy
import json
import os
import pathlib
import signal
import sys
import unittest
import urllib.error
import urllib.request
from typing import Any

from api_in_memory import ADAPT_CLIENT, ApiLab
from lab import USER, Pod, eventually, get, sh

PASSWORD = "application-password"
# Replaces the addresses and paths that only a pod has.
MEMBER = ADAPT_CLIENT + """
if __name__ == "__main__":
    import os, runpy
    from patroni.__main__ import main
    from scalableapp import first_member, login_check, paths
    first_member.read_notes = lambda _: {}
    login_check.BINDING, login_check.HOST = paths.MOUNTS + "/binding", paths.LISTEN
    runpy.run_path(os.path.dirname(paths.BIN) + "/lib/member.py")["prepare"]("patroni.yml")
    main()
"""


class Member(Pod):
    def __init__(self, lab: "MemberLab", number: int, planned: dict[str, Any]) -> None:
        self.name, self.namespace, self.scope = f"shop-pg-{number}", planned["kubernetes"]["namespace"], planned["scope"]
        self.group = 60000 + number  # tells its processes and packets from those of other members
        super().__init__(lab, self.name, f"127.0.2.{number + 1}")
        config = copy.deepcopy(planned)
        config["kubernetes"].update(context=lab.context, pod_ip=self.address)
        config["restapi"] = dict.fromkeys(("listen", "connect_address"), self.address + ":8008")
        config["postgresql"].update(dict.fromkeys(("listen", "connect_address"), self.address + ":5432"), data_dir=self.data,
                                    pgpass=self.path("pgpass"), parameters={"unix_socket_directories": self.folder})
        config["postgresql"]["basebackup"].append("no-sync")
        config["bootstrap"]["post_bootstrap"] = config["bootstrap"]["post_bootstrap"].replace("/patroni", lab.bundle)
        self.mount("binding", {"username": "app", "password": PASSWORD, "database": "app"})
        self.environment.update(KUBECONFIG=lab.kubeconfig, PATRONI_NAME=self.name, REWIND_PASSWORD="rewind-password",
                                APPLICATION_USERNAME="app", APPLICATION_DATABASE="app", APPLICATION_PASSWORD=PASSWORD)
        for purpose, user in (("SUPERUSER", "postgres"), ("REPLICATION", "replicator"), ("REWIND", "rewind")):
            self.environment.update({f"PATRONI_{purpose}_USERNAME": user, f"PATRONI_{purpose}_PASSWORD": purpose.lower() + "-password"})
        lab.add_pod(self.name, config["kubernetes"]["scope_label"], self.scope, self.namespace)
        lab.call(f"pods/{self.name}/status", {"status": {"podIP": self.address}}, "PATCH", self.namespace)
        self.write("start.py", self.prepare(config))
        self.write("patroni.yml", json.dumps(config))
        lab.addCleanup(self.end)
        self.launch()

    def launch(self) -> None:
        with open(self.path("log"), "ab") as log:
            self.patroni = self.lab.start(self.lab.python, "-I", self.path("start.py"), self.path("patroni.yml"), stdout=log, stderr=log,
                                          **self.options())

    def prepare(self, _config: dict[str, Any]) -> str:
        """The last step before the start. Returns the program."""
        return MEMBER

    def options(self) -> dict[str, Any]:
        return {**super().options(), "group": self.group}

    def kill(self) -> None:
        """PostgreSQL is not in Patroni's process group. /proc is that of the test's own PID namespace."""
        for process in pathlib.Path("/proc").glob("[0-9]*"):
            with contextlib.suppress(OSError):
                if process.stat().st_gid == self.group:
                    os.kill(int(process.name), signal.SIGKILL)

    def end(self) -> None:
        self.kill()
        print(f"--- the log of {self.name}", *self.read("log").splitlines()[-150:], sep="\n")

    def tags(self) -> Any:
        return get(self.address, "/patroni")["tags"]

    def status_of(self, path: str, body: Any = None) -> int:
        request = urllib.request.Request(f"http://{self.address}:8008{path}", body and json.dumps(body).encode())
        try:
            with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=120) as answer:
                return int(answer.status)
        except urllib.error.HTTPError as error:
            with error:
                return error.code

    def process(self, backend_type: str) -> int:
        return int(self.sql(f"SELECT pid FROM pg_stat_activity WHERE backend_type = '{backend_type}'"))


def planned_members(spec: dict[str, Any], namespace: str = "default", name: str = "shop-pg") -> list[dict[str, Any]]:
    """The patroni.yml of each."""
    manifest = {"apiVersion": "scalableapp.dev/v1alpha1", "kind": "ScalableApp",
                "metadata": {"name": "shop", "namespace": namespace, "uid": "shop-uid"}, "spec": {"web": {"image": "shop:1"}, **spec}}
    planned = json.loads(sh(os.environ["PLANNED"], input=json.dumps(manifest)))["StatefulSet/" + name]["spec"]
    return [json.loads(planned["template"]["metadata"]["annotations"]["scalableapp.dev/patroni.yml"]) for _ in range(planned["replicas"])]


class MemberLab(ApiLab):
    def name_user(self) -> None:
        self.bind(Pod(self, "etc").write("passwd", f"root:x:0:0::/:/bin/sh\npostgres:x:{USER}:{USER}::/:/bin/sh\n"), "/etc/passwd")

    def start_members(self, **database: Any) -> list[Member]:
        """database: fields of `spec.database`. Returns the primary, the synchronous standby, and then the others."""
        self.name_user()
        self.members = [Member(self, number, config) for number, config in enumerate(planned_members({"database": database}))]
        return self.await_whole()

    def await_whole(self) -> list[Member]:
        eventually("all standbys stream", lambda: sum(self.published(one).get("replication_state") == "streaming"
                                                      for one in self.members) == len(self.members) - 1, 300)
        eventually("all members serve", lambda: all(one.status_of("/health") == 200 for one in self.members), 300)
        primary = eventually("a member leads", self.leader)
        synchronous = len(self.members) > 1 and eventually("a standby is synchronous", self.synchronous)
        return sorted(self.members, key=lambda one: (one is not primary, one is not synchronous))

    def annotations(self, path: str) -> Any:
        return self.call(path)["metadata"].get("annotations", {})

    def configure(self, **changes: Any) -> None:
        """Replaces keys of Patroni's dynamic configuration."""
        path = "endpoints/shop-pg-rw-config"
        config = {**json.loads(self.annotations(path)["config"]), **changes}
        self.call(path, {"metadata": {"annotations": {"config": json.dumps(config)}}}, "PATCH")

    def published(self, member: Member) -> Any:
        """What the other members and the operator learn of it."""
        return json.loads(self.annotations("pods/" + member.name).get("status", "{}"))

    def _named_in(self, endpoints: str, key: str) -> Member | None:
        name = self.annotations("endpoints/" + endpoints).get(key)
        return next((one for one in self.members if one.name == name), None)

    def leader(self) -> Member | None:
        return self._named_in("shop-pg-rw", "leader")

    def synchronous(self) -> Member | None:
        return self._named_in("shop-pg-rw-sync", "sync_standby")


def main() -> None:
    """Runs the tests in a child, and reaps orphans as a container's first process does: a killed postmaster must disappear."""
    tests = os.fork()
    if tests == 0:
        unittest.main(buffer=True)
    while (ended := os.wait())[0] != tests:
        pass
    sys.exit(os.waitstatus_to_exitcode(ended[1]))
