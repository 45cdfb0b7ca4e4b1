"""PgBouncer, paused around planned changes of the database: docs/pooler.md has the design."""
