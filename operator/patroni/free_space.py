"""How much room a member's volume has. The operator judges it, because only the operator knows the PVC and whether it will grow."""
import os

from . import contract

# The free space is reported in steps, because a tag is an annotation and must not change with every write or WAL segment.
STEP_SHARE = 10
LEAST_STEP_MIB = 32


def measure(volume: str) -> contract.VolumeTag:
    """Returns the size and free space, without root's reserved blocks. If inodes are scarcer than bytes, their share counts."""
    stats = os.statvfs(volume)
    size, free = stats.f_blocks - stats.f_bfree + stats.f_bavail, stats.f_bavail
    if stats.f_files:
        free = min(free, size * stats.f_favail // stats.f_files)
    return contract.VolumeTag(size * stats.f_frsize >> 20, free * stats.f_frsize >> 20)


class Gauge:
    def __init__(self, volume: str) -> None:
        self._volume = volume
        self._last: contract.VolumeTag | None = None

    def tag(self) -> contract.VolumeTag:
        now, last = measure(self._volume), self._last
        if last and abs(now.free_mib - last.free_mib) <= max(last.free_mib // STEP_SHARE, LEAST_STEP_MIB):
            return last
        self._last = now
        return now
