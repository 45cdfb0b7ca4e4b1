"""Builds the messages that estimate how long copying a database takes. Each states the assumed speeds, which are typical of cloud disks."""
import math

READ_MB_PER_SECOND = 125
LOAD_MB_PER_SECOND = 20  # the rate of logical replication into tables that already have their indexes


def size_text(size: float) -> str:
    return f"{math.ceil(size / (1 << 20))} MiB" if size < 1 << 30 else f"{size / (1 << 30):.1f} GiB"


def duration_text(seconds: float) -> str:
    if seconds <= 2 * 3600:
        return f"{max(math.ceil(seconds / 60), 1)} min"
    return f"{round(seconds / 3600)} hours" if seconds <= 2 * 86400 else f"{round(seconds / 86400)} days"


def of_import(size: int) -> str:
    return (f"the source has {size_text(size)}, so the copy needs that much space and about "
            f"{duration_text(size / LOAD_MB_PER_SECOND / 1e6)} at {LOAD_MB_PER_SECOND} MB/s")


def of_split(heap: int, total: int, copied: int, shards: int) -> str:
    """Returns the estimate for splitting a database into shards. `heap` and `total` are the sharded tables' bytes without and with indexes.
    `copied` is the size of the tables that are copied to every shard."""
    reads, written = 2 * shards + 1, total + shards * copied
    seconds = reads * heap / READ_MB_PER_SECOND / 1e6 + written / LOAD_MB_PER_SECOND / 1e6
    return (f"The split reads {size_text(heap)} {reads} times and loads {size_text(written)}, which takes about {duration_text(seconds)} "
            f"at {READ_MB_PER_SECOND} and {LOAD_MB_PER_SECOND} MB/s. Until it ends, the shards need that {size_text(written)} beside "
            "the present data.")
