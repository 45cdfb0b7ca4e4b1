"""Replicates the shared tables (`sharding.copiedTables`) from the database `app` to every shard. It runs on cluster 0's primary, with one
replication slot, and one Courier thread for each cluster. No progress is stored: when the slot or a thread is lost, a new one starts, and
the tables in the shards are compared with those in `app` to find the missed changes."""
import contextlib
import dataclasses
import logging
import time

import psycopg2

from ... import contract, sql
from ...mover import Problem, access, some, source
from .. import APPLICATION
from . import NAME, courier, listed, lost_key, origin
from .courier import Courier
from .stream import Decoder, Stream, Transaction

WARN_SECONDS = 60
LAG_STEPS = (3600, 300, 60, 5)  # in seconds; the lag is rounded down to a step, as each new value rewrites the pod's annotation

logger = logging.getLogger(__name__)


def has_begun(tag: contract.ShardsTag) -> bool:
    """Whether a shard has moved out of the original database `app`, or is about to."""
    return any(cluster >= 0 for cluster in tag.shards or ()) or (tag.move is not None and tag.move.step != "Preparing")


class Replicator:
    def __init__(self) -> None:
        self._resources = contextlib.ExitStack()
        self._common: courier.Common | None = None
        self._outline: object = None
        self._couriers: dict[tuple[int, str], Courier] = {}  # by cluster number and host; never changed in place, as other threads read it
        self._new_copies: set[tuple[str, str]] = set()
        self._is_held = self._is_wanted = False
        self._may_be_published = True
        self._stopped_since: float | None = None
        self._keyless_since: dict[str, float] = {}  # when each table lost its primary key and was unpublished; never changed in place
        self._problem = ""

    def follow(self, settings: contract.Sharding | None, mover: contract.ShardsTag) -> None:
        """Runs or stops the replication. `settings` is None unless this member is the primary of cluster 0."""
        names = listed(settings.tables) if settings else ()
        self._is_wanted = bool(names) and (self._is_wanted or has_begun(mover))
        try:
            if settings and self._is_wanted:
                self._is_held, self._may_be_published = bool(settings.hold), True
                self._replicate(names, settings)
            else:
                self._stop()
                self._stopped_since, self._keyless_since, self._new_copies = None, {}, set()
                if settings and not names:
                    self._unpublish()
                self._may_be_published |= settings is None
            self._problem = ""
        except (Problem, psycopg2.Error) as error:
            if (problem := courier.text_of(error)) != self._problem:
                logger.warning("shared tables: %s", problem)
            self._problem = problem

    def _unpublish(self) -> None:
        if self._may_be_published:
            with sql.superuser(APPLICATION) as cursor:
                is_published = sql.rows(cursor, "SELECT FROM pg_publication WHERE pubname = %s", NAME)
                lost_key.watch(cursor, is_wanted=False)
            if is_published:
                with access.local(APPLICATION, APPLICATION).connect() as cursor:
                    source.unpublish(cursor, NAME)
        self._may_be_published = False

    def _replicate(self, names: tuple[str, ...], settings: contract.Sharding) -> None:
        common = self._common
        if common and common.stream.is_open:
            with sql.superuser() as cursor:
                common.stream.confirm(sql.rows(cursor, origin.ACKNOWLEDGED)[0][0] or 0)
        # `since` is when the oldest current delay began, and a new slot or Courier starts with it. Otherwise each restart after a failure
        # would reset the lag to zero, and the warning CopiedTablesBehind would never appear.
        since = min((since for since, _ in self._delays()), default=time.time())
        if common is None or not self._is_current(common, names):
            self._stop()
            self._stopped_since = since
            common = self._start(names)
        wanted = {(int(number), hosts.write) for number, hosts in settings.hosts.items()}
        running = {place: one for place, one in self._couriers.items() if place in wanted and one.is_running}
        new = {place: Courier(*place, common, since) for place in wanted - running.keys()}
        for place in self._couriers.keys() - running.keys():
            self._couriers[place].stop()
        self._couriers, self._stopped_since = {**running, **new}, None
        for one in new.values():  # started after they are in `_couriers`, so that _deliver() passes them every change from the start
            one.start()

    def _is_current(self, common: courier.Common, names: tuple[str, ...]) -> bool:
        """Whether the replication slot can be kept. It must be replaced when a table is added to the publication: an open transaction may
        already have written to that table, and the old slot would miss those writes. Creating a new slot waits for such transactions."""
        if not (common.stream.is_open and common.origin.is_open and common.names == names):
            return False
        with common.origin.session() as cursor:
            found = origin.describe(cursor, names)
            leaves = origin.publishable(cursor, found, self._is_held)
            self._keyless_since = {name: self._keyless_since.get(name, time.time()) for name, shape in found.items()
                                   if shape.table.leaves.keys() - leaves.keys()}
            return origin.outline(found) == self._outline and origin.is_published(cursor, leaves)

    def _start(self, names: tuple[str, ...]) -> courier.Common:
        app = access.local(APPLICATION, APPLICATION)
        with sql.superuser() as cursor:
            access.ensure_replicator(cursor, APPLICATION)
        with sql.superuser(APPLICATION) as cursor:
            lost_key.watch(cursor, is_wanted=True)
        reader = self._resources.enter_context(app.connect())
        published = origin.publish(reader, names, self._is_held)
        stream = Stream(app, Decoder(published, self._deliver))
        self._resources.callback(stream.close)
        self._outline = origin.outline(published)
        self._common = courier.Common(names, origin.Origin(reader, names), stream, self._new_copies, lambda: self._is_held)
        return self._common

    def _deliver(self, transaction: Transaction) -> None:
        for one in self._couriers.values():
            one.deliver(transaction)

    def _stop(self) -> None:
        for one in self._couriers.values():
            one.stop()
        self._couriers, self._common = {}, None
        self._resources.close()

    def _delays(self) -> list[tuple[float, str]]:
        delays = [delay for one in self._couriers.values() for delay in one.delays()]
        delays += [(since, f"{name} has no primary key in `app`: its changes wait until it has one, or the migration has succeeded")
                   for name, since in self._keyless_since.items()]
        if since := self._stopped_since:
            delays.append((since, self._problem or "the replication starts when the open transactions of cluster 0 have ended"))
        return delays

    def report(self, tag: contract.ShardsTag) -> contract.ShardsTag:
        """Returns the shard status `tag` with the lag and the warnings of the shared tables added. Another thread calls it."""
        if not self._is_wanted:
            return tag
        couriers, now = list(self._couriers.values()), time.time()
        since, why = min(self._delays(), default=(now, ""))
        lag = next((int(now - since) // step * step for step in LAG_STEPS if now - since >= step), 0)
        backlogs = sorted((backlog for one in couriers for backlog in one.backlogs()), key=lambda one: (one.table, one.shard))
        found = {"CopiedTablesBehind": f"the copies of `sharding.copiedTables` are behind: {why}"} if now - since >= WARN_SECONDS else {}
        if differing := [one for one in backlogs if one.differs]:
            table = differing[0].table
            found["CopiedTableDiffers"] = (
                f"{table} has other rows in {some([one.shard for one in differing if one.table == table])} than in `app`, and is not "
                f"replicated there: save the rows that you need, and run `kubectl scalableapp shards overwrite NAME {table}`")
        if kept := next((one for one in backlogs if one.kept_for), None):
            found["CopiedRowKept"] = (f"{kept.shard} keeps rows of {kept.table} that `app` no longer has, because rows of {kept.kept_for} "
                                      "refer to them: delete or change those, or insert the rows in `app` again")
        if mistaken := [(one, ids) for one in backlogs if (ids := one.replaced)]:
            table = mistaken[0][0].table
            places = some([f"{one.shard} (ID {some(list(map(str, ids)))})" for one, ids in mistaken if one.table == table])
            found["CopiedRowReplaced"] = (
                f"`app` has given other rows of {table} the IDs that a migration used in {places}: change the rows that refer to those "
                f"IDs there. If the remaining ones are right, run `kubectl scalableapp shards overwrite NAME {table}`")
        findings = (*(tag.findings or ()), *(contract.Finding(reason, message[:400]) for reason, message in found.items()))
        return dataclasses.replace(tag, shared_lag_seconds=lag, findings=findings or None)
