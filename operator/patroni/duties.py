"""What a member does because the spec asks for it: certificates, logins, WAL archiving, declared objects, disk usage, imports,
shards. The operator stores these settings in Patroni's dynamic configuration, so every member has them, also while the operator is down.
Results are tags."""
import json
import logging
import math
import os
import re
import shutil
import threading
import time
from collections.abc import Callable
from typing import Any

import psycopg2
from psycopg2 import errors

from . import certificates, collation, declared_objects, login_check, logins
from .backup import archiver, restore
from .mover import importer
from .patching import add_route, after_start
from .pooler import member as poolers
from .shards import coordinator, load
from .shards import member as shard_member
from .upgrade import kept

SETTINGS_KEY = "scalableapp"
CERTIFICATES_EVERY_SECONDS = 10
OBJECTS_EVERY_SECONDS = 60
OBJECTS_RETRY_SECONDS = 3
USAGE_STEP = 1.02  # a tag is an annotation, so it must not change with every write

logger = logging.getLogger(__name__)


def settings_of(ha: Any) -> dict[str, Any]:
    return dict(json.loads(ha.patroni.config.dynamic_configuration.get(SETTINGS_KEY) or "{}"))


def is_primary(ha: Any) -> bool:
    server = ha.state_handler
    return bool(server.state == "running" and server.role == "primary" and not server.bootstrapping)


def sharding_of(ha: Any) -> dict[str, Any] | None:
    """Only cluster 0 has these settings, and only its primary acts on them."""
    return settings_of(ha).get("sharding") if is_primary(ha) else None


def used_mib(volume: str) -> int:
    used = max(shutil.disk_usage(volume).used >> 20, 1)
    return int(USAGE_STEP ** math.floor(math.log(used, USAGE_STEP)))


def overridden(data: str, parameters: dict[str, Any]) -> list[str]:
    """Those of Patroni's parameters that ALTER SYSTEM has set on this member."""
    try:
        with open(os.path.join(data, "postgresql.auto.conf"), encoding="latin-1") as file:
            names = re.findall(r"^([\w.]+) *=", file.read().lower(), re.MULTILINE)
    except FileNotFoundError:
        return []
    return sorted(set(names) & {name.lower() for name in parameters})


class Duties:
    def __init__(self, data: str, own: certificates.Certificates | None, serves_tls: bool, namespace: str) -> None:
        self._data = data
        self._namespace = namespace
        self._certificates = own
        self._serves_tls = serves_tls
        self._archiver = archiver.Archiver(data)
        self._logins = logins.Follower(login_check.BINDING)
        self._collation = collation.Keeper(data)
        self._importer = importer.Importer()
        self._shard_member = shard_member.Member(data)
        self._shard_load = load.Load()
        self._coordinator: coordinator.Coordinator | None = None
        self._next_certificates = 0.0
        self._next_objects = 0.0
        self._tags: dict[str, Any] = {"tls": self._tls()}

    def _tls(self) -> str:
        if self._certificates is None or not self._serves_tls:
            return ""
        return "InvalidCertificate" if self._certificates.users_is_invalid else "On"

    def tags(self) -> dict[str, Any]:
        # Read here, so that a primary is never seen without it: the operator would take its data for other than restored.
        tags = {**self._tags, "restored": restore.record_in(self._data), "import": self._importer.tag(), **kept.tags(self._data),
                "shards": self._coordinator and self._coordinator.tag, "shardLoad": self._shard_load.tag, **self._collation.tags()}
        return {name: value for name, value in tags.items() if value}

    def renew_certificates(self, ha: Any, _: dict[str, Any]) -> None:
        if self._certificates is None or time.monotonic() < self._next_certificates:
            return
        self._next_certificates = time.monotonic() + CERTIFICATES_EVERY_SECONDS
        if self._certificates.refresh(time.time()):
            self._archiver.reload()
            if ha.state_handler.is_running():
                ha.state_handler.reload()
        self._tags["tls"] = self._tls()

    def archive(self, ha: Any, settings: dict[str, Any]) -> None:
        self._tags["archive"] = self._archiver.follow(settings, is_primary(ha))
        self._tags["backupServer"] = settings.get("backupServer")

    def measure_disk(self, ha: Any, settings: dict[str, Any]) -> None:
        self._tags["usedMiB"] = settings.get("reportDiskUsage") and ha.is_leader() and used_mib(self._data)

    def check_parameters(self, ha: Any, _: dict[str, Any]) -> None:
        parameters = ha.patroni.config.dynamic_configuration.get("postgresql", {}).get("parameters", {})
        self._tags["overridden"] = overridden(self._data, parameters)

    def ensure_objects(self, ha: Any, settings: dict[str, Any]) -> None:
        wanted = settings.get("objects")
        if not wanted or not is_primary(ha):
            self._tags["objects"] = None
        elif time.monotonic() >= self._next_objects or (self._tags.get("objects") or {}).get("id") != wanted["id"]:
            result = declared_objects.ensure(wanted)
            self._tags["objects"] = {"id": wanted["id"], **result}
            self._next_objects = time.monotonic() + (OBJECTS_RETRY_SECONDS if result else OBJECTS_EVERY_SECONDS)

    def keep_collation(self, ha: Any, _: dict[str, Any]) -> None:
        if is_primary(ha):
            self._collation.lead(time.monotonic())
        elif ha.state_handler.state == "running" and not ha.is_leader() and ha.cluster.leader:
            self._collation.follow_leader(ha.cluster.leader.member.tags.get("collation"))

    def follow_logins(self, ha: Any, _: dict[str, Any]) -> None:
        if ha.state_handler.state == "running" and not ha.state_handler.bootstrapping:
            self._logins.follow(is_primary(ha), time.monotonic())

    def follow_import(self, ha: Any, settings: dict[str, Any]) -> None:
        self._importer.follow(settings.get("import"), is_primary(ha))

    def serve_mover(self, ha: Any, settings: dict[str, Any]) -> None:
        if ha.state_handler.state == "running" and not ha.state_handler.bootstrapping:
            self._shard_member.follow("cluster" in settings, is_primary(ha))

    def move_shards(self, ha: Any, _: dict[str, Any]) -> None:
        self._coordinator = self._coordinator or coordinator.Coordinator(
            lambda: sharding_of(ha), lambda: poolers.addresses(self._namespace, settings_of(ha)["poolers"]))
        self._coordinator.follow()

    def measure_shards(self, ha: Any, _: dict[str, Any]) -> None:
        self._shard_load.follow(sharding_of(ha))

    def finish_upgrade(self, ha: Any, settings: dict[str, Any]) -> None:
        kept.discard_if_confirmed(self._data, settings.get("confirmedMajor"))
        if is_primary(ha):
            kept.analyze_if_due(self._data)

    def set_password(self, request: Any) -> None:
        """POST /password. request: Patroni's handler."""
        body = request._read_json_content() if request.server.check_access(request) else None
        if not body:
            return
        wanted = settings_of(request.server.patroni.ha).get("objects")
        if not wanted or body.get("role") not in declared_objects.logins_of(wanted):
            request.write_response(404, "the spec has no such role")
            return
        try:
            declared_objects.set_password(wanted, body["role"], str(body.get("password")))
        except psycopg2.Error:
            request.write_response(503, "the server did not take the password")
            return
        self._next_objects = 0.0
        request.write_response(200, "set")

    def repeat(self, ha: Any, *duties: Callable[[Any, dict[str, Any]], None]) -> None:
        while True:
            time.sleep(1)
            for duty in duties:
                try:
                    duty(ha, settings_of(ha))
                except (psycopg2.OperationalError, errors.ReadOnlySqlTransaction) as error:  # the server is stopping, or not promoted yet
                    logger.debug("%s: %r", duty.__name__, error)
                except Exception:
                    logger.exception("%s failed", duty.__name__)

    def install(self, ha_class: Any, api_class: Any) -> None:
        """ha_class, api_class: Patroni's. Duties that can take minutes have threads of their own."""
        def start(ha: Any) -> None:
            for duties in ((self.renew_certificates, self.archive, self.measure_disk, self.follow_logins, self.serve_mover,
                            self.check_parameters),
                           (self.ensure_objects, self.measure_shards), (self.follow_import, self.finish_upgrade), (self.move_shards,),
                           (self.keep_collation,)):
                threading.Thread(target=self.repeat, args=(ha, *duties), name="duties", daemon=True).start()

        after_start(ha_class, start)
        add_route(api_class, "do_POST_password", self.set_password)
