"""A migration that enables row-level security, for the tests of a database in which an import has left that forced."""
from lab import Pod

# Answers 1 if the policy binds the table's owner, and 3 otherwise. It leaves nothing behind.
LATER_TABLE = """
    BEGIN; CREATE TABLE migrated AS SELECT generate_series(1, 3) AS tenant;
    ALTER TABLE migrated ENABLE ROW LEVEL SECURITY; CREATE POLICY own ON migrated USING (tenant = 1);
    SELECT count(*) FROM migrated; ROLLBACK"""


def installation(pod: Pod) -> str:
    return str(pod.evaluate("from scalableapp.mover import later_tables\nresult = later_tables.INSTALL"))


def force_later_tables(pod: Pod) -> None:
    pod.sql(installation(pod))
