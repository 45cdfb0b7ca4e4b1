"""Adapts postgresql.conf to the image: leaves out preloaded libraries that the image lacks, and turns TLS on if the image supports it."""
import contextlib
import functools
import os
import re
import shutil
import subprocess
from typing import Any

from . import certificates
from .patching import Method, patch


@functools.cache
def has_tls() -> bool:
    return subprocess.run(["postgres", "-C", "ssl", "-D", "/", "--config-file=" + os.devnull, "--ssl=on"],
                          capture_output=True, check=False).returncode == 0


def has_library(name: str) -> bool:
    """Whether the image has this PostgreSQL module. It looks in the folders that Debian's packages and source builds use."""
    prefix = os.path.dirname(os.path.dirname(os.path.realpath(shutil.which("postgres") or "/")))
    folders = [os.path.join(prefix, "lib"), os.path.join(prefix, "lib", "postgresql")]
    if shutil.which("pg_config"):
        folders.append(subprocess.run(["pg_config", "--pkglibdir"], capture_output=True, text=True, check=False).stdout.strip())
    return any(os.path.exists(os.path.join(folder, name + ".so")) for folder in folders)


def libraries_of_image(data: str) -> list[str]:
    """Returns the image's own `shared_preload_libraries`. initdb writes them to postgresql.conf, which Patroni renames to
    postgresql.base.conf and overrides."""
    for name in ("postgresql.base.conf", "postgresql.conf"):
        with contextlib.suppress(FileNotFoundError), open(os.path.join(data, name), encoding="latin-1") as file:
            lists = re.findall(r"^\s*shared_preload_libraries\s*=\s*'([^']*)'", file.read(), re.MULTILINE)
            return re.findall(r"[^,\s]+", lists[-1]) if lists else []
    return []


def guard(config_handler: Any, data: str, with_tls: bool) -> None:
    exists = functools.cache(has_library)

    def supported(asked_for: Method, self: Any, config: Any) -> Any:
        parameters = asked_for(self, config)
        if libraries := parameters.get("shared_preload_libraries"):
            names = [*libraries_of_image(data), *filter(exists, libraries.split(","))]
            parameters["shared_preload_libraries"] = ",".join(dict.fromkeys(names))
        if with_tls:
            parameters.update(ssl="on", ssl_cert_file=certificates.FOR_CLIENTS, ssl_key_file=certificates.FOR_CLIENTS)
        return parameters

    patch(config_handler, "get_server_parameters", supported)
