"""The paths and state files that backups and restores use on the volume that stores the application's S3 bucket."""
import contextlib
import os

OBJECTS = "files"
UNFINISHED = os.path.join(OBJECTS, ".sgwtmp")  # where versitygw, the S3 server, keeps uploads in progress
STAGING = os.path.join(UNFINISHED, "restore")
ID = os.path.join("backup", "volume")
RESTORING = os.path.join("backup", "restoring")  # exists once a restore has begun
RESTORED = os.path.join("backup", "restored.json")


def read(volume: str, name: str) -> str | None:
    try:
        with open(os.path.join(volume, name), encoding="utf-8") as file:
            return file.read()
    except FileNotFoundError:
        return None


def write(volume: str, name: str, text: str) -> None:
    path = os.path.join(volume, name)
    os.makedirs(os.path.dirname(path), exist_ok=True)
    with open(path + ".new", "w", encoding="utf-8") as file:
        file.write(text)
        file.flush()
        os.fsync(file.fileno())
    os.replace(path + ".new", path)


def restore_is_unfinished(volume: str) -> bool:
    return os.path.exists(os.path.join(volume, RESTORING)) and not os.path.exists(os.path.join(volume, RESTORED))


def largest_folder(volume: str) -> int:
    """Returns the largest number of entries in one folder, which determines how much memory restic needs."""
    most, folders = 0, [os.path.join(volume, OBJECTS)]
    while folders:
        # Errors are ignored: the application may delete a folder meanwhile, and restic reports any other error during the backup.
        with contextlib.suppress(OSError), os.scandir(folders.pop()) as entries:
            for count, entry in enumerate(entries, 1):
                most = max(most, count)
                if entry.is_dir(follow_symlinks=False) and entry.path != os.path.join(volume, UNFINISHED):
                    folders.append(entry.path)
    return most


def id_of(volume: str) -> str:
    """Returns the volume's ID, creating it if needed. Each backup carries this ID, and retention is applied per ID. Otherwise the backups
    of a new, empty volume would make those of a lost volume expire."""
    found = read(volume, ID)
    if found is None:
        found = os.urandom(8).hex()
        write(volume, ID, found)
    return found
