"""Keeps a primary running while the API server is slow. The server may still apply a renewal of the leader lock that has timed out, so the
next renewal gets a conflict. Patroni treats a conflict as a lost lock, and stops PostgreSQL at once.

Unless another pod is known to hold the lock, this module reports the conflict as a timeout. Patroni then runs its failsafe check: the
primary keeps running only while every other pod confirms it as the leader, and a pod that has confirmed it does not take the lock."""
from typing import Any

from .patching import Method, patch


def last_known_holder(store: Any) -> str | None:
    """Returns the holder of the leader lock according to Patroni's cache of Kubernetes objects, even if the lock has expired."""
    lock = store._kinds.get(store.leader_path)
    return lock.metadata.annotations.get("leader") if lock and lock.metadata.annotations else None


def install(store_class: Any, unavailable: type[Exception]) -> None:
    """Patches Patroni's class Kubernetes (`store_class`). `unavailable` is Patroni's KubernetesError."""
    def renew_or_ask_members(renew: Method, store: Any, *arguments: Any, **options: Any) -> Any:
        is_renewed = renew(store, *arguments, **options)
        if not is_renewed and last_known_holder(store) == store._name:
            raise unavailable("could not renew the lock, which still names this member")
        return is_renewed

    patch(store_class, "update_leader", renew_or_ask_members)
    patch(store_class, "attempt_to_acquire_leader", renew_or_ask_members)  # Patroni calls this instead once the lock has expired
