"""Which releases have been migrated. The row is written after the migration, so a standby that sees it has replayed the schema."""
from psycopg2 import errors

import sql


def is_migrated(release: str) -> bool:
    with sql.superuser() as cursor:
        try:
            return bool(sql.rows(cursor, "SELECT FROM public.scalableapp_releases WHERE name = %s", release))
        except errors.UndefinedTable:
            return False


def record(release: str) -> None:
    with sql.superuser() as cursor:
        cursor.execute("CREATE TABLE IF NOT EXISTS public.scalableapp_releases (name text PRIMARY KEY)")
        cursor.execute("INSERT INTO public.scalableapp_releases VALUES (%s) ON CONFLICT DO NOTHING", (release,))
