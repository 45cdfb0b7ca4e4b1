"""Helpers for all monkey patches of Patroni. They check that a method exists before they replace it, because patching a method that Patroni
has dropped would succeed and do nothing. wiring.py sets the order of the patches.

`python3 -m scalableapp.patching FILE` fails if the source of a patched method no longer has the hash that FILE records. This check runs
during the build, because the packaged program has no source files."""
import ast
import functools
import hashlib
import inspect
import pathlib
import pkgutil
import sys
from collections.abc import Callable
from typing import Any

Method = Callable[..., Any]

installed: list[tuple[Any, str]] = []  # the patched names, in order of installation


class PatchError(Exception):
    """This version of Patroni is not the one that the patches were written for."""


def _name_of(owner: Any) -> str:
    return (owner if isinstance(owner, type) else type(owner)).__name__


def patch(owner: Any, name: str, wrapper: Method) -> None:
    """Replaces a method of a class or of one object. `wrapper` gets the previous method, and then that method's arguments."""
    previous = getattr(owner, name, None)
    if not callable(previous):
        raise PatchError(f"cannot patch {_name_of(owner)}.{name}: Patroni has no such method")

    @functools.wraps(previous)
    def patched(*arguments: Any, **options: Any) -> Any:
        return wrapper(previous, *arguments, **options)

    setattr(owner, name, patched)
    installed.append((owner, name))


def add_route(api_class: Any, name: str, handler: Callable[[Any], None]) -> None:
    """Adds a path to Patroni's REST API, which passes `GET /x` to a method `do_GET_x` if there is one."""
    if hasattr(api_class, name):
        raise PatchError(f"cannot add {_name_of(api_class)}.{name}: Patroni has a method of that name")
    setattr(api_class, name, lambda request: handler(request))
    installed.append((api_class, name))


def after_start(ha_class: Any, start: Callable[[Any], None]) -> None:
    """Calls `start` with Patroni's only Ha object, as soon as that exists."""
    def initialize_and_start(initialize: Method, ha: Any, patroni: Any) -> None:
        initialize(ha, patroni)
        start(ha)

    patch(ha_class, "__init__", initialize_and_start)


def source_digest(method: str) -> str:
    """Returns a hash of the source of `method` (MODULE.CLASS.METHOD) and its decorators, or "missing" if there is no such method."""
    owner, _, name = method.rpartition(".")
    defining = next((base for base in pkgutil.resolve_name(owner).__mro__ if name in vars(base)), None)
    source = inspect.getsource(defining) if defining else ""
    for node in ast.parse(source).body[0].body if source else ():  # type: ignore[attr-defined]
        if isinstance(node, ast.FunctionDef) and node.name == name:
            first = min(part.lineno for part in (node, *node.decorator_list))
            return hashlib.sha256("\n".join(source.split("\n")[first - 1:node.end_lineno]).encode()).hexdigest()[:16]
    return "missing"


def recorded_digests(file: str) -> dict[str, str]:
    lines = pathlib.Path(file).read_text(encoding="ascii").splitlines()
    return {method: digest for method, digest in (line.split() for line in lines if not line.startswith("#"))}


def check_sources(file: str) -> None:
    changed = [f"{method} {digest}" for method, recorded in recorded_digests(file).items() if (digest := source_digest(method)) != recorded]
    if changed:
        sys.exit("\n".join([f"These patched methods have changed. Compare each with its patches, and then put its line into {file}:",
                            *changed]))


if __name__ == "__main__":
    check_sources(sys.argv[1])
