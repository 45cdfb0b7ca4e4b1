"""Lets one database pod temporarily override PostgreSQL parameters of Patroni's configuration."""
import logging
from collections.abc import Callable
from typing import Any

from .patching import Method, patch

logger = logging.getLogger(__name__)


def install(ha_class: Any, config_handler: Any, *sources: Callable[[], dict[str, str]]) -> None:
    """Patches Patroni to add the parameters that `sources` return to postgresql.conf. Changes are applied in Patroni's main loop, which is
    the only thread that may write the configuration of a running server."""
    written: dict[str, str] = {}

    def wanted() -> dict[str, str]:
        return {name: value for source in sources for name, value in source().items()}

    def write_with_overrides(write: Method, handler: Any, configuration: Any = None) -> None:
        nonlocal written
        merged, overrides = (configuration or handler._server_parameters).copy(), wanted()
        merged.update(overrides)
        write(handler, merged)
        written = overrides

    def run_cycle_and_follow(run_cycle: Method, ha: Any) -> Any:
        outcome, server = run_cycle(ha), ha.state_handler
        if wanted() != written and server.state == "running" and not ha._async_executor.busy:
            try:
                server.config.write_postgresql_conf()
                server.reload()
            except OSError as error:
                logger.warning("cannot set %s: %s", wanted(), error)
        return outcome

    patch(config_handler, "write_postgresql_conf", write_with_overrides)
    patch(ha_class, "run_cycle", run_cycle_and_follow)
