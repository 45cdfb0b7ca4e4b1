"""`database.import`, as a duty of the primary. Each step is recorded in this database before it acts, so whichever member is the
primary finishes or undoes it:

    Checking > Preparing > Copying > Following > Fencing > Done
                   ^----------'----------'   ^------'        or Cancelling > Cancelled
"""
import json
import logging
import os
import secrets
import time
from typing import Any

import psycopg2

import declared_objects
import paths
import sql
from mover import Problem, move, source

MOUNT = "import"
SHOWN_AS = {"Preparing": "Copying", "Fencing": "CuttingOver", "Cancelling": "CuttingOver"}
POLL_SECONDS = 3
RETRY_SECONDS = 10
RETRY_COPY_SECONDS = 60  # each attempt dumps the schema and recreates the database

logger = logging.getLogger(__name__)


def source_of_secret() -> source.Source:
    uri = paths.secret(MOUNT, "uri")
    if not uri:
        raise Problem("the Secret of `database.import` does not exist, or has no key `uri`")
    address = source.parse(uri.strip())
    if paths.secret(MOUNT, "ca.crt"):
        address["sslrootcert"] = os.path.join(paths.MOUNTS, MOUNT, "ca.crt")
    return source.Source(MOUNT, address)


def load() -> dict[str, Any]:
    with sql.superuser() as cursor:
        cursor.execute("CREATE TABLE IF NOT EXISTS public.scalableapp_moves (name text PRIMARY KEY, state jsonb NOT NULL)")
        found = sql.rows(cursor, "SELECT state FROM public.scalableapp_moves WHERE name = %s", MOUNT)
    return dict(found[0][0]) if found else {"step": "Checking"}


def store(state: dict[str, Any]) -> None:
    with sql.superuser() as cursor:
        cursor.execute("SET synchronous_commit = on")
        cursor.execute("INSERT INTO public.scalableapp_moves VALUES (%s, %s) ON CONFLICT (name) DO UPDATE SET state = excluded.state",
                       (MOUNT, json.dumps(state)))


class Importer:
    def __init__(self) -> None:
        self._state: dict[str, Any] = {}
        self._progress: move.Progress | None = None
        self._problem = ""
        self._next = 0.0
        self._request = ""

    def tag(self) -> dict[str, Any]:
        """Empty until the state is known. The lag is coarse, because a tag is an annotation."""
        state, progress = self._state, self._progress
        if not state:
            return {}
        tag = {name: state[name] for name in ("copies", "request", "refusal") if name in state}
        tag.update(step=SHOWN_AS.get(state["step"], state["step"]), problem=self._problem[:400])
        if "slot" in state and state["step"] != "Done":
            tag["slot"] = state["slot"]
        if progress and state["step"] in ("Copying", "Following"):
            tag.update(tables=progress.tables, copiedTables=progress.copied, lagMiB=1 << (progress.lag_bytes >> 20).bit_length() >> 1)
        return tag

    def follow(self, settings: dict[str, Any] | None, is_primary: bool) -> None:
        if not settings or not is_primary:
            self._state, self._progress, self._problem, self._next = {}, None, "", 0.0
        if not settings or (time.monotonic() < self._next and settings["request"] == self._request):
            return
        self._request = settings["request"]
        try:
            if is_primary:
                self._state = load()
                self._step(settings)
            else:
                source_of_secret()  # the subscription needs the password file as soon as this member is promoted
            self._next = time.monotonic() + POLL_SECONDS
        except (Problem, psycopg2.Error) as error:
            if is_primary and source.text_of(error) != self._problem:
                logger.warning("import: %s", source.text_of(error))
            pause = RETRY_COPY_SECONDS if self._state.get("step") == "Preparing" else RETRY_SECONDS
            self._problem, self._next = source.text_of(error), time.monotonic() + pause

    def _record(self, **changes: Any) -> None:
        state = {name: value for name, value in {**self._state, **changes}.items() if value is not None}
        store(state)
        if state["step"] != self._state["step"]:
            logger.info("import: %s", state["step"])
            self._problem = ""
        self._state = state

    def _move(self) -> move.Move:
        return move.Move(source_of_secret(), self._state.get("slot", ""), declared_objects.APPLICATION, declared_objects.APPLICATION)

    def _step(self, settings: dict[str, Any]) -> None:
        if self._state["step"] == "Fencing":
            self._reopen("the cutover was interrupted")
        if self._state["step"] == "Cancelled" and self._state["id"] != settings["id"]:
            self._record(step="Checking", copies=None)
        request = settings["request"]
        if request and request != self._state.get("request"):
            self._answer(request, settings["id"])
        if self._state["step"] == "Checking":
            self._move().check_empty()
            self._move().check()
            self._record(step="Preparing", slot="scalableapp_" + secrets.token_hex(6), copies=0)
        if self._state["step"] in ("Copying", "Following"):
            self._observe()
        if self._state["step"] == "Preparing":
            self._begin_copy()
        if self._state["step"] == "Cancelling":
            self._cancel()
        if self._state["step"] == "Done" and "slot" in self._state:
            self._release_source()

    def _answer(self, request: str, identity: str) -> None:
        step = self._state["step"]
        if step in ("Done", "Cancelled"):
            self._record(request=request, refusal="the import has already ended: " + step)
        elif request.startswith("CancelImport"):
            self._record(step="Cancelling", id=identity, pending=request)
        elif step != "Following":
            self._record(request=request, refusal="the copy does not follow the source yet")
        else:
            self._cut_over(request)

    def _begin_copy(self) -> None:
        mover, self._progress = self._move(), None
        move.discard_copy(mover.name, mover.database, mover.owner)
        mover.clean_source()
        mover.check()
        self._record(schema=mover.start(), step="Copying", copies=self._state["copies"] + 1)

    def _observe(self) -> None:
        mover, before = self._move(), self._progress
        self._progress = now = mover.progress(self._state["schema"])
        if now is None:
            logger.warning("import: the source's schema has changed, or its slot is lost")
            self._record(step="Preparing")
            return
        if now.copied == now.tables and self._state["step"] == "Copying":
            mover.prepare_for_queries()
            self._record(step="Following")
        fails = before is not None and (now.errors > before.errors or not (now.runs or before.runs))
        self._problem = "the replication fails: the primary's log has PostgreSQL's error" if fails else ""

    def _cut_over(self, request: str) -> None:
        try:
            mover = self._move()
            mover.prepare_for_queries()
            now = mover.progress(self._state["schema"])
            if now is None or not now.runs or now.lag_bytes > move.MOST_LAG_BYTES:
                raise Problem("the copy is too far behind the source: try again when `status.database.import.lagMiB` is 0")
        except (Problem, psycopg2.Error) as error:
            self._record(request=request, refusal=source.text_of(error))
            return
        self._record(step="Fencing", pending=request)
        try:
            mover.cut_over(self._state["schema"], lambda: self._record(step="Done", request=request, pending=None, refusal=None))
        except (Problem, psycopg2.Error) as error:
            # A commit without an answer may still count, so the record decides.
            self._state = load()
            if self._state["step"] == "Fencing":
                self._reopen(source.text_of(error))

    def _reopen(self, why: str) -> None:
        self._move().reopen()
        self._record(step="Following", request=self._state["pending"], pending=None, refusal=why + "; the source is open again")

    def _cancel(self) -> None:
        """A source that is gone must not keep an import alive."""
        refusal = None
        if "slot" in self._state:
            move.discard_copy(self._state["slot"], declared_objects.APPLICATION, declared_objects.APPLICATION)
            try:
                self._move().clean_source()
            except (Problem, psycopg2.Error) as error:
                refusal = (f"the import is cancelled, but drop the source's slot and publication {self._state['slot']}: " +
                           source.text_of(error))
        self._record(step="Cancelled", request=self._state["pending"], pending=None, slot=None, refusal=refusal)

    def _release_source(self) -> None:
        move.unsubscribe(self._state["slot"], declared_objects.APPLICATION)
        try:
            self._move().drop_slots()
        except (Problem, psycopg2.Error) as error:
            raise Problem(f"the source still has the replication slot {self._state['slot']}: {source.text_of(error)}") from None
        self._record(slot=None)
        self._problem = ""
