"""Keeps the IDs of sharded tables distinct over all shards.

A bigint sequence with the step 1 is interleaved: `app` and every shard count in steps of their number, each with a remainder of its
own. Any other step has to stay, because Hibernate and others take it for the size of a block, so there each shard gets a range.
So does a loose sequence, which belongs to no column: `app` may use it too, and keeps its step.
The sequence of a key is exhausted, because a key from it would mostly belong to another shard."""
import collections
import dataclasses
from collections.abc import Iterator
from typing import Any

from .. import sql
from ..mover import catalog, some
from . import APPLICATION
from .tables import OF_OPERATOR, Table

RANGE = 1 << 44  # the size of a shard's range; 256 ranges stay below 2^53, JavaScript's limit for exact integers
HEADROOM = 1000  # values that a shard may issue after all shards were read and before its own sequence changes


@dataclasses.dataclass(frozen=True)
class Sequence:
    name: str  # quoted
    table: str  # empty for a loose sequence, which belongs to no column
    column: str
    is_key: bool
    is_bigint: bool  # the sequence and all its columns are bigint
    step: int
    end: int
    last: int
    was_called: bool

    def is_interleaved(self, count: int) -> bool:
        return self.is_bigint and not self.is_key and bool(self.table) and self.step in (1, count + 1) and self.end >= RANGE

    def has_ranges(self, count: int) -> bool:
        return self.is_bigint and not self.is_key and not self.is_interleaved(count) and self.step > 0 and self.end > RANGE * (count + 1)

    def has_given_common_values(self, count: int) -> bool:
        """Whether a shard's copy of the sequence was used before it got its remainder or its range."""
        return self.was_called and (self.step == 1 if self.is_interleaved(count) else self.has_ranges(count) and self.last < RANGE)


def of_tables(cursor: Any, tables: list[Table]) -> dict[str, Sequence]:
    """Returns the sequences that a column of the tables owns or has in its default."""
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


def narrow_ids(cursor: Any, tables: list[Table]) -> list[str]:
    """The integer columns that look like IDs from a loose sequence: unique alone or with the key, and without another source."""
    return [f"{table.name}.{column}" for table in tables for column, in sql.rows(cursor, """
        SELECT DISTINCT attname FROM pg_index JOIN pg_attribute a ON attrelid = indrelid AND attname <> %s
        WHERE indrelid = %s AND indisunique AND atttypid IN ('int2'::regtype, 'int4'::regtype) AND NOT atthasdef AND attidentity = ''
          AND ARRAY[attnum] = ARRAY(SELECT unnest((indkey::int2[])[0:indnkeyatts - 1])
                                    EXCEPT SELECT k.attnum FROM pg_attribute k WHERE k.attrelid = indrelid AND k.attname = %s)
          AND NOT EXISTS (SELECT FROM pg_constraint WHERE conrelid = indrelid AND contype = 'f' AND a.attnum = ANY(conkey))
        ORDER BY 1""", table.key, table.oid, table.key)]


def loose(cursor: Any, tables: list[Table]) -> dict[str, Sequence]:
    """Returns the sequences without a column. Beside a narrow ID none counts as bigint, as a range would make its inserts fail."""
    found = sql.rows(cursor, f"""
        SELECT seqrelid::regclass::text, seqincrement, CASE WHEN seqincrement > 0 THEN seqmax ELSE seqmin END
        FROM pg_sequence, {catalog.RELATIONS} AND c.oid = seqrelid AND relname !~ %s AND pg_has_role(relowner, 'USAGE')
         AND c.oid NOT IN (SELECT uses.seqrelid FROM ({catalog.SEQUENCE_COLUMNS}) AS uses) ORDER BY 1""", OF_OPERATOR) if tables else []
    if not found:
        return {}
    is_bigint = not narrow_ids(cursor, tables)
    values = sorted(sql.rows(cursor, " UNION ALL ".join(f"SELECT {number}, last_value, is_called FROM {name}"
                                                        for number, (name, _, _) in enumerate(found))))
    return {name: Sequence(name, "", "", False, is_bigint, step, end, last, was_called)
            for (name, step, end), (_, last, was_called) in zip(found, values)}


def in_shard(cursor: Any, tables: list[Table]) -> dict[str, Sequence]:
    """Returns all sequences that may give IDs to rows of the sharded `tables`."""
    return of_tables(cursor, tables) | loose(cursor, tables)


def lacks_range(name: str) -> str:
    """The objection to a loose sequence that an earlier release left without ranges."""
    return (f"{name} gives the same values in several shards: make every column that stores them bigint, and run SELECT setval('{name}', "
            f"{RANGE} * (N + 1)) in each shard N. If only `app` uses it, run ALTER SEQUENCE ... OWNED BY a column of an unsharded table")


def repeating(cursor: Any, tables: list[Table], count: int) -> Iterator[str]:
    """Yields an objection for each sequence whose values cannot be made distinct. `cursor` is in `app` or in a shard."""
    is_app = cursor.connection.info.dbname == APPLICATION
    for one in in_shard(cursor, tables).values():
        has_ranges = one.has_ranges(count)
        if not (is_app or one.table) and one.has_given_common_values(count):
            yield lacks_range(one.name)
        if one.is_key or one.is_interleaved(count) or (has_ranges and not (is_app and one.last >= RANGE)):
            continue
        if has_ranges:
            remedy = f"restart it below {RANGE}, where the shards' ranges begin, or use UUIDs"
        elif one.table or one.is_bigint:
            remedy = f"make {'the column and its sequence' if one.table else 'it'} bigint, rising and without MAXVALUE"
        else:
            remedy = f"make {some(narrow_ids(cursor, tables))} bigint, so that each shard's range fits"
        yield (f"{one.table}.{one.column} would get the same values in several shards: {remedy}" if one.table else
               f"{one.name} would give the same values in several shards: {remedy}. If only `app` uses it, run ALTER SEQUENCE ... "
               "OWNED BY a column of an unsharded table")


def outside_interleaving(sequence: Sequence, shard: int, count: int) -> str:
    """Returns the statement that a key's sequence or one with ranges needs in a shard, or an empty string."""
    if sequence.is_key and not (sequence.last == sequence.end and sequence.was_called):
        return f"ALTER SEQUENCE {sequence.name} NO CYCLE RESTART WITH {sequence.end}; SELECT nextval({literal(sequence.name)})"
    if sequence.has_ranges(count) and sequence.last < RANGE:
        # Unlike ALTER SEQUENCE, setval waits for no transaction and holds up no insert.
        return f"SELECT setval({literal(sequence.name)}, {RANGE * (shard + 1) + 1}, false)"
    return ""


def literal(text: str) -> str:
    return "E'" + text.replace("\\", "\\\\").replace("'", "''") + "'"


def after_split(sequence: Sequence, shard: int, count: int) -> str:
    """Returns the statement that separates a shard's copy of a sequence from the original in `app`, which keeps its own remainder."""
    if sequence.is_interleaved(count):
        return f"SELECT setval({literal(sequence.name)}, {sequence.last + shard + 1})"
    return outside_interleaving(sequence, shard, count)


def corrections(in_app: Sequence | None, in_shards: dict[int, Sequence], count: int) -> dict[int, str]:
    """Returns each shard's statements that make the values of a new or reset sequence distinct again."""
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
