"""How far the restore in this pod has got. It is a file, because PostgreSQL's restore_command reports too."""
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
