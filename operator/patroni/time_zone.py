"""Keeps a time zone that this image does not know out of postgresql.conf. A running server ignores such a value and then cannot
start again, so a typing error would end each member at its next restart. The operator cannot know an image's time zones."""
import functools
import os
import subprocess
from collections.abc import Callable
from typing import Any

from .patching import Method, patch


def ask_postgres(config_file: str, *options: str) -> "subprocess.CompletedProcess[str]":
    """Runs `postgres -C`, which prints the time zone setting and starts no server."""
    return subprocess.run(["postgres", "-C", "timezone", "-D", os.path.dirname(config_file), f"--config-file={config_file}", *options],
                          capture_output=True, text=True, errors="replace", check=False)


@functools.lru_cache(maxsize=16)
def is_unknown(name: str) -> bool:
    """Whether PostgreSQL rejects the time zone. An error that does not name the setting says nothing about its value."""
    answer = ask_postgres(os.devnull, f"--timezone={name}")
    return answer.returncode != 0 and "TimeZone" in answer.stderr


def guard(config_handler: Any, config_file: str) -> Callable[[], str | None]:
    """Makes the server keep its time zone in place of an unknown one. The returned function gives the unknown name, for the operator."""
    unknown: str | None = None

    def with_known_zone(asked_for: Method, self: Any, config: Any) -> Any:
        nonlocal unknown
        parameters = asked_for(self, config)
        name = parameters.get("timezone")
        if name is None or not is_unknown(name):
            unknown = None
            return parameters
        unknown = name
        del parameters["timezone"]
        present = ask_postgres(config_file)
        if present.returncode == 0:
            parameters["timezone"] = present.stdout.strip()
        return parameters

    patch(config_handler, "get_server_parameters", with_known_zone)
    return lambda: unknown
