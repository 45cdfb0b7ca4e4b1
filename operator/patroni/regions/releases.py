"""Records in a table each release whose migration has finished. A standby that sees a release's row also has that release's schema."""
from .. import sql


def is_migrated(release: str) -> bool:
    with sql.superuser() as cursor:
        return sql.has_own_table(cursor, "scalableapp_releases") and bool(
            sql.rows(cursor, "SELECT FROM public.scalableapp_releases WHERE name = %s", release))


def record(release: str) -> None:
    with sql.superuser() as cursor:
        sql.reserve_public_schema(cursor)
        cursor.execute("CREATE TABLE IF NOT EXISTS public.scalableapp_releases (name text PRIMARY KEY)")
        cursor.execute("INSERT INTO public.scalableapp_releases VALUES (%s) ON CONFLICT DO NOTHING", (release,))
