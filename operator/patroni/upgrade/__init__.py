"""Major upgrades of PostgreSQL: operator/plan/database/upgrade.h has the steps."""
