"""The PostgreSQL versions whose binary files this package can read. A new major version may move any field, so each reader of WAL or of
pg_control checks this module first, and has a safe fallback for a version that is not listed."""
import struct
from typing import NamedTuple


class WalFormat(NamedTuple):
    major: int
    checkpoint_time_offset: int  # the offset of `time` in the struct CheckPoint


# The key is XLOG_PAGE_MAGIC, which starts each WAL page. Before you add a version, compare its XLogLongPageHeaderData, XLogRecord,
# CheckPoint, xl_xact_commit, xl_restore_point and ControlFileData with what the readers assume, and run the backup tests on it.
WAL_FORMATS = {0xD10D: WalFormat(14, 64), 0xD110: WalFormat(15, 64), 0xD113: WalFormat(16, 64), 0xD116: WalFormat(17, 64),
               0xD118: WalFormat(18, 64), 0xD122: WalFormat(19, 72)}
MAJORS = frozenset(str(one.major) for one in WAL_FORMATS.values())  # the supported versions, written as in the file PG_VERSION
MAGIC = struct.Struct("=H")


def magic_of(wal: bytes) -> int:
    """Returns the first page's magic number, or 0 for an empty or unwritten segment."""
    return int(MAGIC.unpack_from(wal)[0]) if len(wal) >= MAGIC.size else 0


def wal_format_of(wal: bytes) -> WalFormat | None:
    """Returns the format of the segment that begins with `wal`, or None for an unknown version."""
    return WAL_FORMATS.get(magic_of(wal))
