"""Keeps up the rules of a sharded database after migrations and changes of `sharding.tables`, and finds what it cannot correct."""
import time
from collections.abc import Callable
from typing import Any

import psycopg2

from .. import contract
from ..mover import Problem, catalog, some, source
from . import APPLICATION, check, empty, guards, number_of, records, sequences, shard_name, split, tables
from .clusters import Clusters
from .shared import protection

EVERY_SECONDS = 60
RETRY_SECONDS = 5
MOST_SHARE_OF_TIME = 0.05  # with hundreds of shards, a pass takes seconds
INCOMPLETE, BROKEN = "ShardNotChecked", "ShardRuleBroken"
# Outlines the schema by names and types. Partitions are left out, because each shard creates them at its own time.
OUTLINE = f"""
    WITH r AS (SELECT c.oid, c.oid::regclass::text AS name, relkind FROM {catalog.RELATIONS} AND NOT relispartition AND relname !~ %(own)s)
    SELECT concat(name, '.', attname, ' ', format_type(atttypid, atttypmod), CASE WHEN attnotnull THEN ' NOT NULL' END)
    FROM r JOIN pg_attribute ON attrelid = r.oid AND attnum > 0 AND NOT attisdropped WHERE relkind IN ('r', 'p', 'v', 'm')
    UNION ALL SELECT 'the index ' || indexrelid::regclass FROM r JOIN pg_index ON indrelid = r.oid
              WHERE indisvalid AND indexrelid::regclass::text !~ '[.]scalableapp_'
    UNION ALL SELECT concat('the constraint ', conname, ' of ', name) FROM r JOIN pg_constraint ON conrelid = r.oid
              WHERE conname !~ %(own)s AND conparentid = 0 AND contype <> 'n'"""


def alter_sequences(cursor: Any, commands: list[str]) -> None:
    for command in commands:
        tables.alter(cursor, "a sequence", command, attempts=1)


class Pass:
    """One inspection of `app` and of every shard that has left it."""

    def __init__(self, clusters: Clusters, settings: contract.Sharding, spared: set[str] | None) -> None:
        """`spared` is the attribute of that name from the last complete pass, or None if there was none."""
        self._clusters, self._wanted, self._count = clusters, settings.tables, settings.logical_shards
        self._may_change = not settings.hold  # a migration may be halfway through its steps
        self._located = {number: record for name, record in records.locate(clusters.records).items()
                         if (number := number_of(name)) is not None and record.state == records.ACTIVE}
        self._is_splitting = any(record.is_in_app for record in clusters.records)
        self._was_split = split.requested(clusters[0]) is not None
        self._first: tuple[str, set[str]] | None = None  # a database and its outline
        self._in_app: dict[str, sequences.Sequence] = {}
        self._in_shards: dict[str, dict[int, sequences.Sequence]] = {}
        self._spared_before = spared
        # Loose sequences that were in use without a range when the mover began. Their values may go to a column that is too small for one.
        self.spared: set[str] = set()
        self.repeated: list[str] = []  # the objections to IDs that several shards gave before this pass
        self.findings: dict[str, str] = {}  # the first finding for each reason

    def run(self) -> None:
        if not self._located:
            return
        self._visit(0, APPLICATION, self._look_at_app)
        for number, record in sorted(self._located.items()):
            self._visit(record.cluster, record.name, lambda cursor: self._look_at_shard(cursor, number))
        self.spared = {name for name, copies in self._in_shards.items() if (self._spared_before is None or name in self._spared_before) and
                       any(not one.table and one.has_given_common_values(self._count) for one in copies.values())}
        commands: dict[int, list[str]] = {}
        for name, copies in self._in_shards.items() if self._may_change and INCOMPLETE not in self.findings else ():
            if name in self.spared:
                continue
            if len(used := [one for one in copies.values() if one.has_given_common_values(self._count)]) > 1:
                self.repeated.append(f"{name} has given the same values in {len(used)} shards, as when a migration fills a new table or "
                                     "column: it now gives distinct ones, so let a further migration give those rows new values")
            for number, command in sequences.corrections(self._in_app.get(name), copies, self._count).items():
                commands.setdefault(number, []).append(command)
        for number, of_shard in commands.items():
            self._visit(self._located[number].cluster, shard_name(number), lambda cursor: alter_sequences(cursor, of_shard))

    def broken_rules(self) -> list[str] | None:
        """Returns the objections of `shards check` to the first shard and to `app`. None: they could not be read."""
        if not self._located or not self._wanted.sharded:
            return []
        first = self._located[min(self._located)]
        try:
            with self._clusters[first.cluster].connect(first.name) as shard, self._clusters[0].connect(APPLICATION) as app:
                return list(dict.fromkeys([*check.after_split(shard, app, self._wanted, self._count),
                                           *map(sequences.lacks_range, sorted(self.spared))]))
        except (Problem, psycopg2.Error) as error:
            self.findings.setdefault(INCOMPLETE, f"the schema was not checked against the rules of sharding: {source.text_of(error)}")
            return None

    def _visit(self, cluster: int, database: str, action: Callable[[Any], Any]) -> None:
        try:
            with self._clusters[cluster].connect(database) as cursor:
                action(cursor)
        except (Problem, psycopg2.Error) as error:
            self.findings.setdefault(INCOMPLETE, f"{database} may lack key checks and distinct IDs: {source.text_of(error)}")

    def _compare(self, cursor: Any, database: str) -> None:
        cursor.execute(OUTLINE, {"own": tables.OF_OPERATOR})
        outline = {line for line, in cursor.fetchall()}
        first, expected = self._first = self._first or (database, outline)
        if expected != outline:
            has, lacks, parts = (first, database, expected - outline) if expected - outline else (database, first, outline - expected)
            self.findings.setdefault("SchemasDiffer", f"{has} has {some(sorted(parts))}, and {lacks} does not: run the migration in "
                                                      "every shard, or undo it where it has run")

    def _look_at_app(self, cursor: Any) -> None:
        sharded = tables.with_key(cursor, self._wanted.sharded)
        self._in_app = sequences.of_tables(cursor, sharded)
        if self._is_splitting:
            self._compare(cursor, APPLICATION)
            return
        closed = guards.with_trigger(cursor, "scalableapp_new")
        for table in (table for table in sharded if table.oid not in closed):
            if tables.has_rows(cursor, table.quoted):
                self.findings.setdefault("RowsInWrongDatabase", f"{table.name} is in `sharding.tables`, but has rows in `app`, which "
                                                                "only a split moves: copy them to their shards, and delete them there")
            elif self._may_change:
                split.adopt_schema(self._clusters[0], cursor)
                guards.define(cursor, "refuse()", guards.MOVED)
                tables.alter(cursor, table.name, guards.refuse_inserts(table), attempts=1)
        if self._may_change:
            split.adopt_schema(self._clusters[0], cursor)
            empty.close_in_app(cursor)

    def _look_at_shard(self, cursor: Any, number: int) -> None:
        name, checked = shard_name(number), guards.with_key_check(cursor)
        self._compare(cursor, name)
        if self._may_change:
            protection.release_others(cursor, self._wanted)
        sharded = tables.with_key(cursor, self._wanted.sharded)
        for table in sharded:
            if self._may_change and table.oid not in checked:
                if guards.add_key_check(cursor, table, number, self._count):
                    checked.add(table.oid)
                else:
                    self.findings.setdefault("RowsInWrongDatabase", f"{table.name} in {name} has rows of other shards, so its key is "
                                                                    "not checked: move them, or correct its `key` in `sharding.tables`")
        for sequence in sequences.in_shard(cursor, [table for table in sharded if table.oid in checked]).values():
            self._in_shards.setdefault(sequence.name, {})[number] = sequence
        if filled := list(empty.keep_closed(cursor, self._wanted, self._was_split, self._may_change).values()):
            self.findings.setdefault("UnshardedTableWritten", f"{name} has rows in {some(filled)}, which `app` does not see: move them "
                                                              "there, or add the table to `sharding.tables` or `copiedTables`")


class Upkeep:
    def __init__(self) -> None:
        self.findings: tuple[contract.Finding, ...] = ()
        self._broken: list[str] = []  # the newest first, because the status has room for one
        self._spared: set[str] | None = None
        self._repeated: list[str] = []  # only one pass can see these, so they stay until the next migration or change of `tables`
        self._done_for = ""
        self._next = 0.0

    def follow(self, clusters: Clusters, settings: contract.Sharding) -> None:
        """Runs a pass at once when the spec's tables change or a migration has ended, and otherwise now and then for other DDL."""
        wanted = "" if settings.hold else repr([settings.tables, settings.migration_is_due,
                                                any(record.is_in_app for record in clusters.records)])
        is_new, self._done_for = wanted not in ("", self._done_for), wanted
        if is_new:
            self._repeated = []
        elif time.monotonic() < self._next:
            return
        started, one = time.monotonic(), Pass(clusters, settings, self._spared)
        one.run()
        if not clusters.unreachable and INCOMPLETE not in one.findings:
            self._spared = one.spared
        self._repeated += [text for text in one.repeated if text not in self._repeated]
        # Until its migration has run, a release's `tables` do not fit the schema. The last result stays meanwhile.
        if not (settings.hold or settings.migration_is_due) and (broken := one.broken_rules()) is not None:
            self._broken = [text for text in broken if text not in self._broken] + [text for text in self._broken if text in broken]
        if listed := [*self._repeated[:1], *self._broken]:
            more = f"; `kubectl scalableapp shards check` lists {len(listed) - 1} more" if listed[1:] else ""
            one.findings[BROKEN] = listed[0][:400 - len(more)] + more
        self.findings = tuple(contract.Finding(reason, message[:400]) for reason, message in sorted(one.findings.items()))
        pause = RETRY_SECONDS if INCOMPLETE in one.findings else EVERY_SECONDS
        self._next = time.monotonic() + max(pause, (time.monotonic() - started) / MOST_SHARE_OF_TIME)
