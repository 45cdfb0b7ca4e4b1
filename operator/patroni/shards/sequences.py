"""Keeps the IDs of sharded tables distinct over all shards.

A bigint sequence with the step 1 is interleaved: `app` and every shard count in steps of their number, each with a remainder of its
own. Any other step has to stay, because Hibernate and others take it for the size of a block, so there each shard gets a range.
The sequence of a key is exhausted, because a key from it would mostly belong to another shard."""
import collections
import dataclasses
from typing import Any

from .. import sql
from ..mover import catalog
from .tables import Table

RANGE = 1 << 44  # those of 256 shards stay below 2^53, which JavaScript can count to
HEADROOM = 1000  # values that a shard may issue between the look at all of them and its own change


@dataclasses.dataclass(frozen=True)
class Sequence:
    name: str  # quoted
    table: str
    column: str
    is_key: bool
    is_bigint: bool  # and so are its columns
    step: int
    end: int
    last: int
    was_called: bool

    def is_interleaved(self, count: int) -> bool:
        return self.is_bigint and not self.is_key and self.step in (1, count + 1) and self.end >= RANGE

    def has_ranges(self, count: int) -> bool:
        return self.is_bigint and not self.is_key and self.step not in (1, count + 1) and self.step > 0 and self.end > RANGE * (count + 1)


def of_tables(cursor: Any, tables: list[Table]) -> dict[str, Sequence]:
    """Those that a column owns or has in its default."""
    by_oid = {table.oid: table for table in tables}
    found: dict[str, Sequence] = {}
    for name, oid, column, is_bigint, step, end in sql.rows(cursor, f"""
            SELECT seqrelid::regclass::text, attrelid, attname, atttypid = 'int8'::regtype, seqincrement,
                   CASE WHEN seqincrement > 0 THEN seqmax ELSE seqmin END
            FROM ({catalog.SEQUENCE_COLUMNS}) AS uses JOIN pg_sequence USING (seqrelid) JOIN pg_attribute USING (attrelid, attnum)
            WHERE attrelid = ANY(%s::oid[]) AND pg_has_role((SELECT relowner FROM pg_class WHERE oid = seqrelid), 'USAGE')
            ORDER BY 1, 2, 3""", list(by_oid)):
        last, was_called = sql.rows(cursor, f"SELECT last_value, is_called FROM {name}")[0]
        use = Sequence(name, by_oid[oid].name, column, column == by_oid[oid].key, is_bigint, step, end, last, was_called)
        other = found.setdefault(name, use)
        found[name] = dataclasses.replace(other, is_key=other.is_key and use.is_key, is_bigint=other.is_bigint and use.is_bigint)
    return found


def without_column(cursor: Any) -> list[str]:
    return [name for name, in sql.rows(cursor, f"SELECT c.oid::regclass::text FROM {catalog.RELATIONS} AND relkind = 'S' AND "
                                               f"c.oid NOT IN (SELECT seqrelid FROM ({catalog.SEQUENCE_COLUMNS}) AS uses) ORDER BY 1")]


def outside_interleaving(sequence: Sequence, shard: int, count: int) -> str:
    """The statement that a key's sequence or one with ranges needs in a shard. Empty: none."""
    if sequence.is_key and not (sequence.last == sequence.end and sequence.was_called):
        return f"ALTER SEQUENCE {sequence.name} NO CYCLE RESTART WITH {sequence.end}; SELECT nextval({literal(sequence.name)})"
    if sequence.has_ranges(count) and sequence.last < RANGE:
        return f"ALTER SEQUENCE {sequence.name} RESTART WITH {RANGE * (shard + 1) + 1}"
    return ""


def literal(text: str) -> str:
    return "E'" + text.replace("\\", "\\\\").replace("'", "''") + "'"


def after_split(sequence: Sequence, shard: int, count: int) -> str:
    """For the copy of a sequence of `app`, which goes on with its own remainder."""
    if sequence.is_interleaved(count):
        return f"SELECT setval({literal(sequence.name)}, {sequence.last + shard + 1})"
    return outside_interleaving(sequence, shard, count)


def corrections(in_app: Sequence | None, in_shards: dict[int, Sequence], count: int) -> dict[int, str]:
    """By shard, the statements that make the values of a new or reset sequence distinct again."""
    steps = count + 1
    interleaved = {shard: one for shard, one in in_shards.items() if one.is_interleaved(count)}
    bases = collections.Counter((one.last - shard - 1) % steps for shard, one in interleaved.items() if one.step == steps)
    base = in_app.last % steps if in_app and in_app.step == steps else max(bases, key=lambda one: (bases[one], one), default=0)
    used = [one.last for one in (in_app, *interleaved.values()) if one and (one.was_called or one.last > steps)]
    floor = max(used) + HEADROOM * steps if used else 1
    found = {shard: outside_interleaving(one, shard, count) for shard, one in in_shards.items()}
    for shard, one in interleaved.items():
        if one.step != steps or (one.last - shard - 1) % steps != base:
            found[shard] = f"ALTER SEQUENCE {one.name} INCREMENT BY {steps} RESTART WITH {floor + (base + shard + 1 - floor) % steps}"
    return {shard: command for shard, command in found.items() if command}
