"""The progress of this pod's restore from a backup. It is kept in a file, because PostgreSQL's restore_command is a separate process."""
import os

from .. import paths

FILE = "restore-progress"


def report(text: str) -> None:
    """Records the restore's progress. An empty text means that no restore is running."""
    paths.write_private(FILE, text)


def current() -> str | None:
    try:
        with open(os.path.join(paths.WORK, FILE), encoding="utf-8") as file:
            return file.read() or None
    except FileNotFoundError:
        return None
