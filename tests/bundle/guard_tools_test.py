"""The commit check below real migration tools. tests/bundle/run puts the tool's libraries into MIGRATION_TOOL."""
import os
import subprocess
import sys
import unittest
from collections.abc import Callable

from guard_lab import APPLICATION, HERE, MIGRATION, GuardLab

BREAKS = "the migration would break the running release"
HARMLESS = ("nullable_column", "column_with_db_default", "index", "table", "wider_column", "drop_unused_column")
BREAKING = {"remove_column": "last_name.* does not exist", "rename_column": "last_name.* does not exist",
            "rename_table": 'auth_user" does not exist', "rename_outside_transaction": "email.* does not exist",
            "default_only_in_python": 'column "points" is required', "view_under_old_name": "must appear in the GROUP BY clause"}
MISSED = ("not_null", "check")  # they depend on the values that are written


def call(url: str, *words: str, **environment: str) -> "subprocess.CompletedProcess[str]":
    return subprocess.run(words, capture_output=True, text=True, check=False, timeout=600,
                          env={"PATH": os.environ["PATH"], "LANG": "C.UTF-8", "DATABASE_URL": url, **environment})


class DjangoLab(GuardLab):
    def django(self, command: str, url: str = APPLICATION) -> "subprocess.CompletedProcess[str]":
        return call(url, sys.executable, HERE + "/tools/django_release.py", command, PYTHONPATH=os.environ["MIGRATION_TOOL"])

    def setUp(self) -> None:
        super().setUp()
        self.assertEqual(self.django("create").stderr, "")

    def serve(self) -> None:
        self.roll_out()
        self.assertEqual(self.django("serve").stderr, "")


class Django(DjangoLab):
    def test_the_breaking_ones_are_refused_and_the_harmless_ones_pass(self) -> None:
        self.serve()
        before = self.dump()
        with self.guarded() as findings:
            for name, words in BREAKING.items():
                with self.subTest(name):
                    self.assertRegex(self.django(name, MIGRATION).stderr, f"{BREAKS}: .*{words}")
        self.assertEqual([(one.reason, one.accepted) for one in findings], [("MigrationBreaksRelease", False)])
        self.assertEqual(self.dump(), before)
        with self.guarded() as findings:
            for name in HARMLESS:
                with self.subTest(name):
                    self.assertEqual(self.django(name, MIGRATION).stderr, "")
        self.assertEqual(findings, [])
        self.assertGreater(self.basis.statements or 0, 10)
        self.assertEqual((self.basis.unchecked, self.primary.tag().unenforced), (0, None))
        self.assertEqual(self.django("serve").stderr, "")


class DjangoAccepted(DjangoLab):
    def test_those_that_are_refused_or_missed_do_break_the_release(self) -> None:
        self.primary.sql("CREATE DATABASE fresh TEMPLATE app", database="postgres")
        for name in (*BREAKING, *MISSED):
            with self.subTest(name):
                self.primary.sql("DROP DATABASE app WITH (FORCE)", "CREATE DATABASE app OWNER app TEMPLATE fresh", database="postgres")
                self.serve()
                with self.guarded(accept=name in BREAKING) as findings:
                    self.assertEqual(self.django(name, MIGRATION).stderr, "")
                self.assertEqual([one.accepted for one in findings], [True] if name in BREAKING else [])
                self.assertIn("django.db.utils.", self.django("serve").stderr)


class ToolLab(GuardLab):
    def check(self, files: dict[str, str], migrate: Callable[[], "subprocess.CompletedProcess[str]"], serve: Callable[[], None]) -> None:
        """files: the first migration, a harmless one, and one that drops the column `email`."""
        *passing, breaking = files.items()
        for name, text in passing:
            self.primary.write("migrations/" + name, text)
            with self.guarded() as findings:
                done = migrate()
            self.assertEqual((done.returncode, findings, self.primary.tag().unenforced), (0, [], None), done.stderr)
            self.assertIsNone(self.primary.tag().login_unused)
            self.roll_out()
            serve()
        self.succeed(APPLICATION, "SELECT note FROM users")
        before = self.dump()
        self.primary.write("migrations/" + breaking[0], breaking[1])
        with self.guarded() as findings:
            done = migrate()
        self.assertNotEqual(done.returncode, 0)
        self.assertIn(BREAKS, done.stdout + done.stderr)
        self.assertRegex(findings[0].message, "email.* does not exist")
        self.assertEqual(self.dump(), before)
        serve()
        with self.guarded(accept=True) as findings:  # the tool needs no repair
            done = migrate()
        self.assertEqual((done.returncode, [one.accepted for one in findings]), (0, [True]), done.stderr)

    def serve_with_sql(self) -> None:
        self.succeed(APPLICATION, "INSERT INTO users (name, email) VALUES ('a', 'b')", "SELECT name FROM users WHERE email = 'b'")


class Rails(ToolLab):
    def test_a_harmless_and_a_breaking_migration(self) -> None:
        root = os.path.join(self.folder, "rails")
        os.mkdir(root)
        self.bind(os.environ["MIGRATION_TOOL"], root)
        self.bind(self.primary.folder, root + "/home")
        with open(HERE + "/tools/rails_release.rb", encoding="utf-8") as file:
            self.primary.write("release.rb", file.read())

        def rails(url: str, *words: str) -> "subprocess.CompletedProcess[str]":
            return call(url.replace("@pg", "@" + self.primary.address), "chroot", root, "/usr/bin/ruby", "/home/release.rb", *words)

        def migration(name: str, change: str) -> str:
            return f"class {name} < ActiveRecord::Migration[7.0]\n  def change\n    {change}\n  end\nend\n"

        self.check({"1_first.rb": migration("First", "create_table(:users) { |t| t.text :name, :email }"),
                    "2_add_note.rb": migration("AddNote", "add_column :users, :note, :text, null: false, default: ''"),
                    "3_drop_email.rb": migration("DropEmail", "remove_column :users, :email")},
                   lambda: rails(MIGRATION, "migrate", "/home/migrations"),
                   lambda: self.assertEqual((done := rails(APPLICATION, "serve")).returncode, 0, done.stderr))


class Flyway(ToolLab):
    def test_a_harmless_and_a_breaking_migration(self) -> None:
        libraries = os.environ["MIGRATION_TOOL"] + "/*:/usr/share/java/postgresql.jar"
        self.check({"V1__first.sql": "CREATE TABLE users (name text, email text);",
                    "V2__add_note.sql": "ALTER TABLE users ADD note text;", "V3__drop_email.sql": "ALTER TABLE users DROP email;"},
                   lambda: call(MIGRATION, "java", "-XX:TieredStopAtLevel=1", "-cp", libraries, HERE + "/tools/FlywayMigrate.java",
                                self.primary.path("migrations")),
                   self.serve_with_sql)


class Node(ToolLab):
    def test_a_harmless_and_a_breaking_migration(self) -> None:
        program = os.environ["MIGRATION_TOOL"] + "/node_modules/.bin/node-pg-migrate"
        self.check({"1700000000001_first.cjs": "exports.up = pgm => pgm.createTable('users', {name: 'text', email: 'text'});",
                    "1700000000002_add-note.cjs": "exports.up = pgm => pgm.addColumn('users', {note: 'text'});",
                    "1700000000003_drop-email.cjs": "exports.up = pgm => pgm.dropColumn('users', 'email');"},
                   lambda: call(MIGRATION, "node", program, "up", "-m", self.primary.path("migrations")), self.serve_with_sql)


if __name__ == "__main__":
    unittest.main()
