"""Keeps a primary running while the API server is slow. A renewal of the lock that has timed out can still be carried out, and then
conflicts with the next one. Patroni takes that for a lost lock, and stops PostgreSQL without its failsafe check.

Unless the lock is known to have changed hands, such a failure is reported like a timeout. The primary then stays only while every other
member accepts it, and a member that has accepted it does not take the lock."""
from typing import Any

from .patching import Method, patch


def last_known_holder(store: Any) -> str | None:
    """Returns the member that the cached lock names, even if the lock has expired."""
    lock = store._kinds.get(store.leader_path)
    return lock.metadata.annotations.get("leader") if lock and lock.metadata.annotations else None


def install(store_class: Any, unavailable: type[Exception]) -> None:
    """`store_class` and `unavailable` are Patroni's Kubernetes and KubernetesError."""
    def renew_or_ask_members(renew: Method, store: Any, *arguments: Any, **options: Any) -> Any:
        is_renewed = renew(store, *arguments, **options)
        if not is_renewed and last_known_holder(store) == store._name:
            raise unavailable("could not renew the lock, which still names this member")
        return is_renewed

    patch(store_class, "update_leader", renew_or_ask_members)
    patch(store_class, "attempt_to_acquire_leader", renew_or_ask_members)  # after a delay that has outlasted the lock
