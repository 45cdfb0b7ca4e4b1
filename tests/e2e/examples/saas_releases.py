"""The source of each release of examples/saas."""
import shutil
import subprocess
from pathlib import Path

EXAMPLE = Path(__file__).resolve().parents[3] / "examples/saas"


def unpack(release: int, parent: str) -> Path:
    folder = Path(parent, f"release-{release}")
    if not folder.exists():
        shutil.copytree(EXAMPLE, folder)
        for patch in sorted(EXAMPLE.glob("releases/*.patch"))[:release - 1]:
            subprocess.run(["patch", "-s", "-p1", "-d", folder, "-i", patch], check=True)
    return folder
