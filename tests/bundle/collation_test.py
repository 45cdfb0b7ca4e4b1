"""The record of the libraries that sort text, with a real PostgreSQL. Only this machine's libraries are at hand, so the tests change the
record instead of the image."""
import json
import os
import platform
import unittest
from typing import Any

from lab import USER, Lab, Pod, sh

LEAD = "from scalableapp import collation\nkeeper = collation.Keeper(values[0])\nkeeper.lead(1)\nresult = keeper.tags()"


class Collation(Lab):
    def setUp(self) -> None:
        super().setUp()
        self.pod = Pod(self, "pg")
        self.pod.create_database()
        self.pod.sql("CREATE TABLE names (plain text UNIQUE, bytes text COLLATE \"C\" UNIQUE, n int UNIQUE)", user="app")

    def lead(self) -> Any:
        return self.pod.evaluate(LEAD, self.pod.data)

    def refusal_after(self, **versions: str) -> Any:
        self.pod.write("pgdata/collation.json", json.dumps({**self.record, **versions}))
        return self.pod.evaluate("from scalableapp import collation\nresult = collation.refusal(values[0])", self.pod.data)

    def index_files(self) -> dict[str, str]:
        rows = self.pod.sql("SELECT relname, relfilenode FROM pg_class WHERE relname ~ '^names_'")
        return dict(row.split("|") for row in rows.split("\n"))

    def test_only_a_library_that_the_data_uses_is_a_reason_to_refuse(self) -> None:
        self.record = self.lead()["collation"]
        self.assertEqual(self.record["uses"], ["C.UTF-8"])
        self.assertIsNone(self.refusal_after(icu="ICU 67"))
        self.assertIsNone(self.refusal_after(libc="glibc 2.35"))
        self.assertRegex(self.refusal_after(libc="glibc 2.31"), "built with glibc 2.31, and the image has glibc 2.*collationChange")

        self.assertIsNone(self.refusal_after())
        self.pod.sql('CREATE INDEX names_german ON names (plain COLLATE "de-x-icu")', user="app")
        self.record = self.lead()["collation"]
        self.assertEqual(self.record["uses"], ["C.UTF-8", "icu"])
        self.assertRegex(self.refusal_after(icu="ICU 67"), "built with ICU 67, and the image has ICU [0-9]")

    def test_a_primary_rebuilds_the_indexes_at_risk_and_then_changes_the_record(self) -> None:
        self.pod.sql("CREATE FUNCTION picky(text) RETURNS text IMMUTABLE LANGUAGE sql RETURN $1",
                     "CREATE INDEX names_picky ON names (picky(plain))", "INSERT INTO names VALUES ('a')", user="app")
        self.record, before = self.lead()["collation"], self.index_files()
        self.refusal_after(libc="glibc 2.31")
        self.pod.sql("CREATE OR REPLACE FUNCTION picky(text) RETURNS text IMMUTABLE LANGUAGE plpgsql AS "
                     "$$BEGIN RAISE 'run by %', current_user; END$$", user="app")
        stuck = self.lead()
        self.assertRegex(stuck["reindex"], "public.names_picky in app failed.*run by app")
        self.assertEqual(stuck["collation"]["libc"], "glibc 2.31")

        self.pod.sql("DROP INDEX names_picky", user="app")
        self.assertEqual(self.lead(), {"collation": self.record, "architecture": self.record["architecture"]})
        self.assertEqual([name for name, file in self.index_files().items() if file != before[name]], ["names_plain_key"])


class Architecture(Lab):
    """The record names another architecture than this machine's."""

    def setUp(self) -> None:
        super().setUp()
        self.pod = Pod(self, "pg")
        self.pod.create_database()
        self.pod.sql("CREATE EXTENSION pg_trgm")
        self.pod.sql('CREATE TABLE names (name text UNIQUE, kind "char", kinds "char"[])', "CREATE INDEX ON names (kind)",
                     "CREATE INDEX ON names USING gin (name gin_trgm_ops)", "CREATE INDEX ON names USING hash (name)", user="app")
        self.own = {"x86_64": "amd64", "aarch64": "arm64"}[platform.machine()]
        self.other = "arm64" if self.own == "amd64" else "amd64"

    def lead(self) -> Any:
        return self.pod.evaluate(LEAD, self.pod.data)

    def refusal(self) -> Any:
        return self.pod.evaluate("from scalableapp import collation\nresult = collation.refusal(values[0])", self.pod.data)

    def follow_a_primary_elsewhere(self, record: dict[str, Any]) -> None:
        self.pod.evaluate("from scalableapp import collation, contract\n"
                          "collation.Keeper(values[0]).follow_leader(contract.parse(contract.CollationTag, values[1]))",
                          self.pod.data, {**record, "architecture": self.other})

    def index_files(self) -> set[str]:
        return set(self.pod.sql("SELECT relname, relfilenode FROM pg_class WHERE relname ~ '^names_'").split("\n"))

    def rebuilt_by_leading(self) -> set[str]:
        before = self.index_files()
        self.assertEqual(self.lead()["collation"]["architecture"], self.own)
        return {row.split("|")[0] for row in self.index_files() - before}

    def test_data_without_such_an_index_moves_freely(self) -> None:
        self.follow_a_primary_elsewhere(self.lead()["collation"])
        self.assertIsNone(self.refusal())
        self.assertEqual(self.rebuilt_by_leading(), set())

    def test_each_such_index_is_refused_elsewhere_until_it_is_rebuilt(self) -> None:
        stores_the_sign = int(self.pod.sql("SHOW server_version_num")) >= 180000
        for index in ("gist (name gist_trgm_ops)", "hash (kind)", "hash (kinds)", "brin (kind char_bloom_ops)"):
            with self.subTest(index):
                self.pod.sql("DROP INDEX IF EXISTS names_risky", f"CREATE INDEX names_risky ON names USING {index}", user="app")
                record = self.lead()["collation"]
                self.assertIsNone(self.refusal())
                self.follow_a_primary_elsewhere(record)
                if stores_the_sign and "trgm" in index:
                    self.assertIsNone(self.refusal())
                    self.assertEqual(self.rebuilt_by_leading(), set())
                    continue
                self.assertRegex(self.refusal() or "", f"built on {self.other}, and {self.own} reads.*arch: {self.other}`.*collationChange")
                self.assertEqual(self.rebuilt_by_leading(), {"names_risky"})
                self.assertIsNone(self.refusal())

    def test_a_record_of_an_earlier_release_opens_and_gets_the_architecture(self) -> None:
        self.pod.sql("CREATE INDEX ON names USING hash (kind)", user="app")
        record = self.lead()["collation"]
        del record["architecture"]
        self.pod.write("pgdata/collation.json", json.dumps(record))
        self.assertIsNone(self.refusal())
        self.assertEqual(self.rebuilt_by_leading(), set())

    def test_an_index_that_is_newer_than_the_record_is_rebuilt(self) -> None:
        self.follow_a_primary_elsewhere(self.lead()["collation"])
        self.pod.sql("CREATE INDEX names_risky ON names USING hash (kind)", user="app")
        self.assertEqual(self.rebuilt_by_leading(), {"names_risky"})

    def test_a_member_rebuilds_each_time_that_it_takes_over(self) -> None:
        self.pod.sql("CREATE INDEX names_risky ON names USING hash (kind)", user="app")
        files = self.pod.evaluate(
            "from scalableapp import collation, contract, sql\nkeeper, result = collation.Keeper(values[0]), []\n"
            "for _ in range(2):\n"
            "    keeper.follow_leader(contract.parse(contract.CollationTag, values[1]))\n"
            "    keeper.lead(1)\n"
            "    with sql.superuser('app') as cursor:\n"
            "        result += sql.rows(cursor, \"SELECT pg_relation_filenode('public.names_risky')\")",
            self.pod.data, {**self.lead()["collation"], "architecture": self.other})
        self.assertNotEqual(*files)

    def test_an_unfinished_rebuild_fits_neither_architecture(self) -> None:
        self.pod.sql('CREATE FUNCTION picky("char") RETURNS "char" IMMUTABLE LANGUAGE sql RETURN $1', "INSERT INTO names VALUES ('a', 'a')",
                     "CREATE INDEX names_risky ON names USING hash (kind)", "CREATE INDEX names_stuck ON names USING hash (picky(kind))",
                     'CREATE OR REPLACE FUNCTION picky("char") RETURNS "char" IMMUTABLE LANGUAGE plpgsql AS $$BEGIN RAISE \'no\'; END$$',
                     user="app")
        self.follow_a_primary_elsewhere(self.lead()["collation"])
        stuck = self.lead()
        self.assertIn("names_stuck in app failed", stuck["reindex"])
        self.assertNotIn(stuck["collation"]["architecture"], (self.own, self.other))
        self.assertRegex(self.refusal(), "has not finished: set `database.collationChange: Reindex`")
        self.pod.sql("DROP INDEX names_stuck", user="app")
        self.assertEqual(self.rebuilt_by_leading(), {"names_risky"})


class Upgrade(Lab):
    """From OLD_POSTGRESQL, which has to be 17 or later, to POSTGRESQL."""

    def mount_volume(self, pod: Pod) -> None:
        sh("mount", "-t", "tmpfs", "-o", f"uid={USER}", "none", pod.folder)
        self.addCleanup(sh, "umount", "--lazy", pod.folder)
        self.assertEqual(self.mode_on(pod), "--copy")

    @staticmethod
    def mode_on(pod: Pod) -> str:
        return str(pod.evaluate("from scalableapp.upgrade import convert\nresult = convert.copying_mode('.')"))

    def test_the_builtin_locale_is_kept_and_only_indexes_at_risk_are_rebuilt(self) -> None:
        pod = Pod(self, "pg")
        self.mount_volume(pod)
        old_programs, path = f"/usr/lib/postgresql/{os.environ['OLD_POSTGRESQL']}/bin", pod.environment["PATH"]
        pod.environment["PATH"] = f"{old_programs}:{path}"
        sh("initdb", "-U", "postgres", "--no-sync", "--locale-provider=builtin", "--builtin-locale=C.UTF-8", pod.data, **pod.options())
        pod.start_postgres()
        pod.sql("CREATE COLLATION of_libc (locale = 'C.UTF-8')",
                "CREATE TABLE names (plain text UNIQUE, other text COLLATE of_libc UNIQUE)", "CREATE EXTENSION pg_trgm",
                "CREATE INDEX names_trigrams ON names USING gist (plain gist_trgm_ops)", database="postgres")
        # pg_upgrade stores the sign of char of the machine on which it runs.
        pod.write("pgdata/collation.json", json.dumps({"architecture": "another", "uses": ["trigrams"]}))
        pod.stop_postgres()
        pod.environment["PATH"] = path
        old, pod.data = pod.data, pod.path("upgraded")
        pod.evaluate("from scalableapp.upgrade import convert\nconvert.convert(*values)", old, pod.data,
                     {"programs": old_programs, "system": "Debian 11", "libraries": {"libc": "glibc 2.31"}}, self.mode_on(pod))
        pod.write("upgraded/pg_hba.conf", "local all all trust\n")
        pod.start_postgres()
        self.assertEqual(pod.sql("SELECT DISTINCT datlocprovider FROM pg_database",
                                 "SELECT relname FROM pg_class WHERE relname ~ '^names_' AND relfilenode <> oid ORDER BY 1",
                                 database="postgres"), "b\nnames_other_key\nnames_trigrams")


class UpgradeOnXfs(Upgrade):
    def mount_volume(self, pod: Pod) -> None:
        disk = os.path.join(self.folder, "disk")
        sh("truncate", "--size=500M", disk)
        sh("mkfs.xfs", "-q", disk)
        sh("mount", "-o", "loop", disk, pod.folder)
        self.addCleanup(sh, "umount", "--lazy", pod.folder)
        os.chown(pod.folder, USER, USER)
        self.assertEqual(self.mode_on(pod), "--clone")


if __name__ == "__main__":
    unittest.main()
