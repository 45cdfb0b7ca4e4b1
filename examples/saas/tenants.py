# mypy: allow-subclassing-any
"""Routes the rows of each tenant to its shard. docs/sharding.md lists the settings that this module needs.

Models that inherit from `Model` are sharded, and all others use the default database. Without shards, every tenant uses the default
database too, under the same rules.
"""
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any

from celery.contrib.django.task import DjangoTask
from django.conf import settings
from django.db import OperationalError, connections, models, router, transaction
from django.http import HttpRequest, HttpResponse, HttpResponseBadRequest

TENANT = "saas.Organization"
# The name of the key: as a column of sharded models, a parameter of URLs, an argument of tasks, and an entry of the admin's session.
KEY = "organization_id"

_current: ContextVar[int | None] = ContextVar("tenant", default=None)


class RoutingError(Exception):
    """The code would have used the wrong database."""


@contextmanager
def use(key: int | None) -> Iterator[None]:
    """Makes a tenant the current one. Querysets are lazy, so evaluate them inside the block."""
    token = _current.set(key)
    try:
        yield
    finally:
        _current.reset(token)


def current() -> int:
    if (key := _current.get()) is None:
        raise RoutingError(f"there is no current tenant: use tenants.use({KEY}), or in the admin choose a tenant first")
    return key


def database() -> str:
    """Returns the alias of the current tenant's database, for raw SQL."""
    key = current()
    return f"shard_{key % settings.SHARDS}" if settings.SHARDS else "default"


def atomic() -> Any:
    """Returns a transaction in the current tenant's shard. Django's own atomic() covers only the default database."""
    return transaction.atomic(using=database())


def each(tenants: models.QuerySet) -> Iterator[Any]:
    """Yields each tenant while it is the current one. Use it only in a `for` statement, which restores the previous tenant."""
    for tenant in tenants:
        with use(tenant.pk):
            yield tenant


def await_copy(row: models.Model, seconds: float = 10) -> None:
    """Waits until a committed row of a shared table has reached the current tenant's shard, so that foreign keys can refer to it."""
    copy = type(row)._base_manager.using(database()).filter(pk=row.pk)
    deadline = time.monotonic() + seconds
    while not copy.exists():
        if time.monotonic() > deadline:
            raise OperationalError(f"{row._meta.db_table} {row.pk} has not reached {database()}: see `kubectl scalableapp shards`")
        time.sleep(0.02)


class CurrentKey(models.Expression):
    """Reads the key when the query runs, because forms build their querysets at import."""

    output_field = models.BigIntegerField()

    def as_sql(self, compiler: Any, connection: Any) -> tuple[str, tuple[int]]:
        return "%s", (current(),)


class Manager(models.Manager):
    """Sees only the current tenant, so that no result depends on which other tenants share its shard."""

    def get_queryset(self) -> models.QuerySet:
        return super().get_queryset().filter(**{KEY: CurrentKey()})


class Model(models.Model):
    """The base class of sharded models. Each of them needs the column KEY."""

    objects = Manager()

    class Meta:
        abstract = True

    def save(self, **options: Any) -> None:
        # create() chooses the database before the row exists, so the router has not seen its key.
        router.db_for_write(type(self), instance=self)
        super().save(**options)


def _key_of(row: models.Model | None) -> Any:
    """Returns None for a row that belongs to no tenant, or whose key is not loaded."""
    if isinstance(row, Model):
        return vars(row).get(KEY)
    return row.pk if row is not None and row._meta.label == TENANT else None


class Router:
    def db_for_read(self, model: type, instance: models.Model | None = None, **hints: Any) -> str:
        # A migration's models lack their base classes, so they use the database that is being migrated.
        if not issubclass(model, Model):
            return "default"
        if (key := _key_of(instance)) not in (None, current()):
            raise RoutingError(f"this {model.__name__} belongs to tenant {key}, not to {current()}: use tenants.use({key})")
        return database()

    def db_for_write(self, model: type, **hints: Any) -> str:
        alias = self.db_for_read(model, **hints)
        if connections["default"].in_atomic_block and not connections[alias].in_atomic_block:
            raise RoutingError(f"transaction.atomic() would not roll back this {model.__name__}: use tenants.atomic()")
        return alias

    def allow_relation(self, first: models.Model, second: models.Model, **hints: Any) -> bool:
        """Allows every relation, except between a sharded row and another tenant."""
        keys = {_key_of(first), _key_of(second)} - {None}
        return len(keys) < 2 or not (isinstance(first, Model) or isinstance(second, Model))


class Middleware:
    """Takes the tenant from the URL, or in the admin from the session. The view still has to check that the user may see it."""

    def __init__(self, get_response: Any) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        with use(None):
            return self.get_response(request)

    def process_view(self, request: HttpRequest, view: Any, args: Sequence[Any], kwargs: dict[str, Any]) -> None:
        _current.set((request.session if request.resolver_match.app_name == "admin" else kwargs).get(KEY))

    def process_exception(self, request: HttpRequest, error: Exception) -> HttpResponse | None:
        if isinstance(error, RoutingError) and request.resolver_match.app_name == "admin":
            return HttpResponseBadRequest(str(error), content_type="text/plain")
        return None


def choose(model_admin: Any, request: HttpRequest, tenants: models.QuerySet) -> None:
    """An action for the tenants' page in the admin. Afterwards, the pages of sharded models show the chosen tenant."""
    tenant = tenants.first()
    request.session[KEY] = tenant.pk
    model_admin.message_user(request, f"You now see the rows of {tenant}.")


class Task(DjangoTask):
    """A Celery task that takes its tenant from the keyword argument KEY."""

    def __call__(self, *args: Any, **kwargs: Any) -> Any:
        with use(kwargs.get(KEY)):
            return super().__call__(*args, **kwargs)

    def apply_async_on_commit(self, *args: Any, **kwargs: Any) -> None:
        """Waits for the transactions in the tenant's shard and in the default database."""
        def after_default() -> None:
            transaction.on_commit(lambda: self.apply_async(*args, **kwargs))

        transaction.on_commit(after_default, using="default" if _current.get() is None else database())

    def delay_on_commit(self, *args: Any, **kwargs: Any) -> None:
        self.apply_async_on_commit(args, kwargs)
