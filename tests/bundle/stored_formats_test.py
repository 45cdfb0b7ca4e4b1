"""What earlier releases have stored still opens. The examples are literal, so that they do not follow the code: never change one."""
import json
import os
import pathlib
import unittest
from typing import Any

from lab import Lab, Pod, sh

READ_CATALOG = """
import types
from scalableapp.backup import catalog, restorable
catalog.read_archive = lambda configuration, name, idle: catalog.Archive([(1, number) for number in range(2, 9)], {}, idle_until=idle)
backups = catalog.read_once(types.SimpleNamespace(run=lambda *_: values[0]))
result = {"lineages": [one.lineage for one in backups], "states": [one.state.value for one in backups], "latest": backups[-1].latest,
          "restored": restorable.plan(backups, None).label, **restorable.damage_of(backups, 0)}
"""
READ_SHARDS = """
from types import SimpleNamespace as Values
from scalableapp import sql
from scalableapp.shards import clusters, records, split
with sql.superuser() as cursor, sql.superuser("app") as app:
    first = clusters.Cluster(0, "", cursor)
    first.take_over()
    result = {name: [one.cluster, one.database, one.types_epoch] for name, one in records.locate(first.read()[1]).items()}
    app.execute("SET ROLE app")
    split.adopt_schema(Values(connect_as_superuser=sql.superuser), app)
"""
SHARD_TABLES = """
    CREATE TABLE public.scalableapp_shards (name text, epoch int, state text NOT NULL, peer int, note text NOT NULL DEFAULT '',
                                            PRIMARY KEY (name, epoch));
    CREATE TABLE public.scalableapp_sharding (routing jsonb NOT NULL, tables jsonb, split jsonb, touched timestamptz);
    INSERT INTO public.scalableapp_sharding VALUES ('{}');
    INSERT INTO public.scalableapp_shards VALUES ('shard_0', 0, 'unsplit', NULL, ''), ('shard_1', 1, 'active', NULL, ''),
        ('shard_2', 1, 'kept', 1, 'public.orders differs'), ('shard_2', 3, 'active', NULL, '3'), ('shard_3', -1, 'elsewhere', 1, '')"""
SUPERUSERS_FENCE = "CREATE SCHEMA scalableapp; CREATE FUNCTION scalableapp.refuse() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN END'"


def listed_backup(number: int, database: int, **more: Any) -> dict[str, Any]:
    """An entry of `pgbackrest info`."""
    return {"label": f"F{number}", "type": "full", "database": {"id": database}, "lsn": {"stop": f"0/{number}000188"},
            "timestamp": {"start": 100 * number, "stop": 100 * number + 10}, "archive": {"start": f"0000000100000000{number:08X}"},
            "info": {"size": 1, "repository": {"delta": 1}}, **more}


class StoredFormats(Lab):
    def setUp(self) -> None:
        super().setUp()
        self.pod = Pod(self, "pg")

    def catalog(self, versions: list[str], *backups: Any) -> Any:
        databases = [{"id": number, "version": version} for number, version in enumerate(versions, 1)]
        return self.pod.evaluate(READ_CATALOG, json.dumps([{"repo": [{"status": {"code": 0}}], "db": databases, "backup": backups}]))

    def test_a_volume_without_a_marker_or_a_collation_record(self) -> None:
        self.pod.create_database()
        identifier = self.pod.sql("CREATE TABLE orders AS SELECT 7", "SELECT system_identifier FROM pg_control_system()")
        self.pod.stop_postgres()
        self.assertIsNone(self.pod.evaluate("from scalableapp import collation, data_directory\n"
                                            "data_directory.repair(values[0], lambda: values[1])\n"
                                            "result = collation.refusal(values[0])", self.pod.data, identifier))
        self.pod.start_postgres()
        self.assertEqual(self.pod.sql("TABLE orders"), "7")

    def test_a_catalog_without_annotations_and_with_them(self) -> None:
        """The database was created again, then upgraded, and upgraded once more by a release that writes annotations."""
        notes = {"lineage": "2", "idle": "000000010000000000000008@900"}
        found = self.catalog(["15", "15", "16", "17"], listed_backup(2, 1), listed_backup(3, 2), listed_backup(4, 3),
                             listed_backup(5, 4, annotation=notes))
        self.assertEqual((found["lineages"], found["latest"], found["restored"]), ([1, 2, 2, 2], 900, "F5"))

    def test_damage_marks_without_a_member_and_with_one(self) -> None:
        for notes, member, checked in (({}, "", {}), ({"member": "shop-pg-0", "checked": "shop-pg-1@50"}, "shop-pg-0", {"shop-pg-1": 50})):
            found = self.catalog(["17"], listed_backup(2, 1), listed_backup(3, 1, error=True, annotation=notes))
            self.assertEqual((found["states"], found["restored"]), (["Sound", "Damaged"], "F2"))
            self.assertEqual((found["damaged"], found["checkedAt"]), ({"name": "F3", "member": member}, checked))

    def test_kept_wal(self) -> None:
        self.pod.initdb()
        segment = min(pathlib.Path(self.pod.data, "pg_wal").glob("0*"))
        kept = self.pod.write("unarchived-wal/" + segment.name, segment.read_bytes())
        summary = {"path": "/data/diverged-wal/0000000003000100-2", "timeline": 2, "forkLsn": "0/3000100", "bytes": 8192, "keptBytes": 4096}
        self.pod.write("diverged-wal/0000000003000100-2/summary.json", json.dumps(summary))
        sh("chmod", "a+w", os.path.dirname(kept))
        found = self.pod.evaluate("from scalableapp import diverged_wal\nfrom scalableapp.backup import leftover\n"
                                  "kept = leftover.Leftover(values[0])\nkept._discard_unusable()\n"
                                  "result = [kept.tags().unarchived_wal, diverged_wal.tag('diverged-wal')]", self.pod.data)
        self.assertEqual((found, os.path.exists(kept)), ([True, summary], True))

    def test_shard_records_without_moved_rows_and_a_fence_of_the_superuser(self) -> None:
        self.pod.create_database()
        self.pod.sql(SHARD_TABLES, database="postgres")
        self.pod.sql(SUPERUSERS_FENCE)
        self.assertEqual(self.pod.evaluate(READ_SHARDS), {"shard_0": [0, "app", 0], "shard_1": [0, "shard_1", 0],
                                                          "shard_2": [0, "shard_2", 3], "shard_3": [1, "shard_3", 0]})
        self.assertEqual(self.pod.sql("SELECT proowner::regrole FROM pg_proc WHERE oid = 'scalableapp.refuse'::regproc"), "app")

    def test_region_terms_without_clusters_and_with_a_retired_key(self) -> None:
        first = {"name": "east", "primary": "west", "term": 3, "alone": False, "forced": 2, "end": 50331904}
        for stored in (first, {**first, "cluster": 1, "clusters": [0], "outdated": False, "prepared": 3, "complete": 0}):
            config = {"postgresql": {"parameters": {"scalableapp.region": json.dumps(stored)}}}
            found = self.pod.evaluate("from scalableapp.regions import state\nresult = vars(state.claim_in(values[0]))", config)
            self.assertLessEqual({key: value for key, value in stored.items() if key != "outdated"}.items(), found.items())


if __name__ == "__main__":
    unittest.main()
