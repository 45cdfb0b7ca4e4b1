"""Finds the rows in which a shard's copy of a table differs from the original in the database `app`, one range of keys at a time.

The two tables need not be read at the same instant. A row that changes in between is reported by the replication slot anyway, and copying a
row that only seemed to differ is harmless."""
from typing import Any

from . import MOST_KEYS, Key, origin, shapes, writer
from .shapes import Shape


def step(app: origin.Origin, in_app: Shape, cursor: Any, in_shard: Shape, low: Key | None) -> tuple[Key | None, dict[Key, bool]]:
    """Compares the next chunk of rows after the key `low`. Returns the chunk's last key (None at the end of the table), and a map from the
    key of each differing row to whether `app` has that row."""
    in_shard, columns = writer.paired(in_app, in_shard)
    with app.session() as reader:
        high = origin.end_of_chunk(reader, in_app, low)
        expected = shapes.checksum(reader, in_app, columns, low, high)
    if expected == shapes.checksum(cursor, in_shard, columns, low, high):
        return high, {}
    if not in_app.key:
        return None, {(): False}
    found = shapes.hashes(cursor, in_shard, columns, low, high, MOST_KEYS)
    if len(found) == MOST_KEYS:
        high = next(reversed(found))
    with app.session() as reader:
        wanted = shapes.hashes(reader, in_app, columns, low, high, MOST_KEYS)
    if len(wanted) == MOST_KEYS:  # rows were inserted meanwhile
        high = next(reversed(wanted))
    return high, {key: key in wanted for key in wanted.keys() | found.keys() if wanted.get(key) != found.get(key)}
