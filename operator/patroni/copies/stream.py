"""The stream from `copies.dump` to `copies.load`: a part with the Contents, then a schema and a data archive for each database.

A part is a series of blocks, each after its length, and ends with an empty one. So a connection that breaks is never taken for the end."""
import dataclasses
import json
import struct
from collections.abc import Iterable, Iterator
from typing import IO

from ..mover import Problem

LENGTH = struct.Struct(">I")
BLOCK_BYTES = 1 << 18


@dataclasses.dataclass(frozen=True)
class Database:
    name: str
    extensions: list[tuple[str, str, bool]]  # in the order of their creation: name, schema, and whether a superuser owns it
    settings: list[tuple[str, str, bool]]  # name, value, and whether it is only for the owner
    filled_views: list[str]


@dataclasses.dataclass(frozen=True)
class Contents:
    databases: list[Database]
    roles: list[str]  # the roles that policies and privileges name
    left_out: list[str]
    # A bundle of 0.8 neither sends nor reads the fields below, and accepts no further field in a Database.
    role_commands: list[str] = dataclasses.field(default_factory=list)
    privileges: dict[str, list[str]] = dataclasses.field(default_factory=dict)  # by database, the commands for each object
    locales: dict[str, dict[str, str]] = dataclasses.field(default_factory=dict)  # by database
    role_settings: dict[str, dict[str, dict[str, str]]] = dataclasses.field(default_factory=dict)  # by database and role, without the owner


def send(out: IO[bytes], blocks: Iterable[bytes]) -> None:
    for block in filter(None, blocks):
        out.write(LENGTH.pack(len(block)))
        out.write(block)
    out.write(LENGTH.pack(0))
    out.flush()


def read_exactly(stream: IO[bytes], size: int) -> bytes:
    if len(found := stream.read(size)) < size:
        raise Problem("the stream ended before all data had arrived: try again")
    return found


def receive(stream: IO[bytes]) -> Iterator[bytes]:
    while size := LENGTH.unpack(read_exactly(stream, LENGTH.size))[0]:
        if size > BLOCK_BYTES:
            raise Problem("the stream is damaged: try again")
        yield read_exactly(stream, size)


def send_contents(out: IO[bytes], contents: Contents) -> None:
    text = json.dumps(dataclasses.asdict(contents)).encode()
    send(out, (text[start:start + BLOCK_BYTES] for start in range(0, len(text), BLOCK_BYTES)))


def receive_contents(stream: IO[bytes]) -> Contents:
    fields = json.loads(b"".join(receive(stream)))
    fields["databases"] = [Database(**one) for one in fields["databases"]]
    return Contents(**fields)
