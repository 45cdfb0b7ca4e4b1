"""Runs PgBouncer, and pauses its clients during planned database changes such as a switchover. See docs/pooler.md for the design."""
