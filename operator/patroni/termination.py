"""Leaves the cause of a failure in the container's termination message, which the operator shows in the status."""
import contextlib
import os
import re
from collections.abc import Iterator

from . import paths

LONGEST_MESSAGE = 600


def without_secrets(text: str) -> str:
    for name, value in os.environ.items():
        if value and re.search("PASSWORD|SECRET|TOKEN", name):
            text = text.replace(value, "***")
    return re.sub(r"(?<=://)[^/@\s]*@", "***@", text)


def report(cause: str) -> None:
    """Writes the cause, unless the program has already written a message, which is more specific."""
    with contextlib.suppress(OSError):
        if os.path.getsize(paths.TERMINATION_LOG) == 0:
            paths.report_at_exit(" ".join(without_secrets(cause).split())[:LONGEST_MESSAGE])


@contextlib.contextmanager
def reported() -> Iterator[None]:
    """Wraps the main program of a container, and reports the error that ends it."""
    try:
        yield
    except SystemExit as end:
        if isinstance(end.code, str):
            report(end.code)
        raise
    except Exception as error:
        report(str(error) if isinstance(error, OSError) else f"{type(error).__name__}: {error}")
        raise
