"""Keeps an unknown time zone out of postgresql.conf. A running server ignores such a value but cannot start with it, so a typo would take
down each database pod at its next restart. The check runs in the pod, because the operator cannot know an image's time zones."""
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
    """Whether PostgreSQL rejects the time zone. A failure that does not mention `TimeZone` has another cause, and does not count."""
    answer = ask_postgres(os.devnull, f"--timezone={name}")
    return answer.returncode != 0 and "TimeZone" in answer.stderr


def guard(config_handler: Any, config_file: str) -> Callable[[], str | None]:
    """Patches Patroni to keep the current time zone if the configured one is unknown. Returns a function that gives the unknown zone's
    name, or None."""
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
