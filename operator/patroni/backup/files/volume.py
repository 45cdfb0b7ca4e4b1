"""What backups and restores keep on the bucket's volume."""
import os

OBJECTS = "files"
UNFINISHED = os.path.join(OBJECTS, ".sgwtmp")  # versitygw's uploads in progress
STAGING = os.path.join(UNFINISHED, "restore")
ID = os.path.join("backup", "volume")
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


def id_of(volume: str) -> str:
    """It tells the copies of this volume from those of a lost one, which an empty bucket must not push out."""
    found = read(volume, ID)
    if found is None:
        found = os.urandom(8).hex()
        write(volume, ID, found)
    return found
