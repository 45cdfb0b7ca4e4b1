"""The only way to change Patroni. Assigning to a name that Patroni has dropped would succeed and do nothing, so each name is
checked first. wiring.py has the order in which they are called."""
import functools
from collections.abc import Callable
from typing import Any

Method = Callable[..., Any]

installed: list[tuple[Any, str]] = []  # in order


class PatchError(Exception):
    """This version of Patroni is not the one that the bundle was written for."""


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
