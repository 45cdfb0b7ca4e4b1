"""What the linters that are based on clang need to read the code as the compiler does."""
import functools
import os
import subprocess


@functools.cache
def standard_library() -> str:
    """By itself clang would take the standard library of Debian's older GCC."""
    libgcc = subprocess.run(["g++", "-print-libgcc-file-name"], capture_output=True, text=True, check=True).stdout
    return f"--gcc-install-dir={os.path.dirname(libgcc)}"
