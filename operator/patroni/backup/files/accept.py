"""Marks the bucket on VOLUME as complete although its restore did not finish, so that its backups resume.
Usage: python3 -m scalableapp.backup.files.accept VOLUME"""
import os
import sys

from . import volume


def main(path: str) -> None:
    if not volume.restore_is_unfinished(path):
        sys.exit(f"{path} has no unfinished restore")
    os.remove(os.path.join(path, volume.RESTORING))
    print("The bucket now counts as complete.")


if __name__ == "__main__":
    main(*sys.argv[1:])
