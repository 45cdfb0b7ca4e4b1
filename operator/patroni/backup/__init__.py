"""Backups with pgBackRest: docs/backup.md has the design."""
