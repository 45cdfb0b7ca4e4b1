"""The bucket's volume. `files` has the objects, and `buckets` a link to it for each name that the bucket has had.

A new `bucket.path` therefore moves nothing, and pods of the previous release keep working under the old name."""
import array
import contextlib
import errno
import fcntl
import json
import os

OWNER_ATTRIBUTE = "user.acl"  # where versitygw keeps a bucket's owner
POLICY_ATTRIBUTE = "user.policy"
GET_FLAGS, SET_FLAGS, SYNCHRONOUS = 0x80086601, 0x40086602, 0x8  # of linux/fs.h on amd64 and arm64
PERCENT_STEP = 5  # so that the application's status does not change with every upload
LEAST_FREE_BYTES = 16 << 20


def _flags(folder: str, add: int = 0) -> int:
    descriptor = os.open(folder, os.O_RDONLY | os.O_DIRECTORY)
    try:
        flags = array.array("l", [0])
        fcntl.ioctl(descriptor, GET_FLAGS, flags)
        if add & ~flags[0]:
            flags[0] |= add
            fcntl.ioctl(descriptor, SET_FLAGS, flags)
        return flags[0]
    finally:
        os.close(descriptor)


def write_synchronously(files: str) -> bool:
    """As `chattr +S` on each folder, which new files inherit. versitygw never calls fsync, so a loss of power would otherwise
    lose acknowledged uploads. False if the file system lacks the flag."""
    try:
        if not _flags(files) & SYNCHRONOUS:
            # A restore may have made folders. The top one is last, so that an interrupted walk is repeated.
            for folder, _, _ in os.walk(files, topdown=False):
                _flags(folder, add=SYNCHRONOUS)
            os.sync()
        return True
    except OSError:
        return False


def _ensure_attribute(path: str, name: str, wanted: bytes) -> None:
    with contextlib.suppress(OSError):
        if os.getxattr(path, name) == wanted:
            return
    os.setxattr(path, name, wanted)


def set_policy(volume: str, policy: bytes) -> bool:
    """False if the volume is too full for its first policy. The bucket is private then, and has to start so that files can be deleted."""
    files = os.path.join(volume, "files")
    try:
        _ensure_attribute(files, POLICY_ATTRIBUTE, policy)
    except OSError as error:
        if error.errno != errno.ENOSPC or POLICY_ATTRIBUTE in os.listxattr(files):
            raise
        return False
    return True


def prepare(volume: str, name: str, owner: str) -> None:
    """Writes only what is missing, so that the gateway also starts on a full volume."""
    files = os.path.join(volume, "files")
    link = os.path.join(volume, "buckets", name)
    os.makedirs(files, exist_ok=True)
    os.makedirs(os.path.dirname(link), exist_ok=True)
    _ensure_attribute(files, OWNER_ATTRIBUTE, json.dumps({"Owner": owner}).encode())
    if not os.path.islink(link):
        os.symlink("../files", link)


def used_percent(volume: str) -> int:
    """Of bytes or of inodes, whichever runs out first. 100 means that uploads fail."""
    stats = os.statvfs(volume)
    if stats.f_bavail * stats.f_frsize < LEAST_FREE_BYTES:
        return 100
    used = stats.f_blocks - stats.f_bfree
    percent = 100 * used // (used + stats.f_bavail)
    if stats.f_files:
        percent = max(percent, 100 * (stats.f_files - stats.f_favail) // stats.f_files)
    return percent - percent % PERCENT_STEP
