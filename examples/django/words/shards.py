"""With `database.sharding`, each document is in the shard of its ID. Without it, everything is in the default database."""
from collections.abc import Iterator
from typing import Any

from django.conf import settings
from django.db import connection
from django.db.models.functions import Mod


def shard_of(key: int) -> str:
    return f"shard_{key % settings.SHARDS}" if settings.SHARDS else "default"


def new_key(model: Any) -> int:
    """From the default database, because the key decides the shard."""
    with connection.cursor() as cursor:
        cursor.execute("SELECT nextval(pg_get_serial_sequence(%s, 'id'))", [model._meta.db_table])
        return int(cursor.fetchone()[0])


def in_each_shard(model: Any) -> Iterator[Any]:
    """Until the split all shards are the same database, so each query has its shard's condition."""
    if not settings.SHARDS:
        yield model.objects.all()
    for shard in range(settings.SHARDS):
        yield model.objects.using(shard_of(shard)).alias(shard=Mod("id", settings.SHARDS)).filter(shard=shard)


class Router:
    """Routes save() and delete(). A query has no instance, so it names its shard with using()."""

    def db_for_write(self, model: Any, instance: Any = None, **_: Any) -> str | None:
        return shard_of(instance.id) if getattr(model, "is_sharded", False) and instance is not None else None

    db_for_read = db_for_write
