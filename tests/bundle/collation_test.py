"""The record of the libraries that sort text, with a real PostgreSQL. Only this machine's libraries are at hand, so the tests change the
record instead of the image."""
import json
import os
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
        self.assertEqual(self.lead(), {"collation": self.record})
        self.assertEqual([name for name, file in self.index_files().items() if file != before[name]], ["names_plain_key"])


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
                "CREATE TABLE names (plain text UNIQUE, other text COLLATE of_libc UNIQUE)", database="postgres")
        pod.stop_postgres()
        pod.environment["PATH"] = path
        old, pod.data = pod.data, pod.path("upgraded")
        pod.evaluate("from scalableapp.upgrade import convert\nconvert.convert(*values)", old, pod.data,
                     {"programs": old_programs, "system": "Debian 11", "libraries": {"libc": "glibc 2.31"}}, self.mode_on(pod))
        pod.write("upgraded/pg_hba.conf", "local all all trust\n")
        pod.start_postgres()
        self.assertEqual(pod.sql("SELECT DISTINCT datlocprovider FROM pg_database",
                                 "SELECT relname FROM pg_class WHERE relname ~ '^names_' AND relfilenode <> oid", database="postgres"),
                         "b\nnames_other_key")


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
