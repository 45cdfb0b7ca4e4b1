"""A database in two regions: one writes, and the other is a Patroni standby cluster (docs/regions.md)."""
