"""tests/run --changed and --resume on a small tree, and tests/areas against the real one."""
import contextlib
import io
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest

import areas
import durations
import selection
import stalest

TOP = pathlib.Path(__file__).resolve().parents[2]
FILES = {
    "tests/areas": "[database]\nsources = db/[^/]*\ntests = tests/db_test.cpp\n"
                   "[backup]\nneeds = database\nsources = db/backup/.*\nnames = Restore\n"
                   "[other]\nsources = README.md\n",
    "tests/db_test.cpp": "TEST_P(Db,\n       Starts) {}\n",
    "db/pods.cpp": "", "db/backup/job.cpp": "", "base.cpp": "", "README.md": "",
}
DATABASE, BACKUP, QUICK, SLOW = TESTS = ["e2e.All/Db.Starts/0  # GetParam() = 1", "component.Restore", "unit.Quick.One", "unit.Slow.One"]


class OnASmallTree(unittest.TestCase):
    def setUp(self) -> None:
        self.tree = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.said = self.enterContext(contextlib.redirect_stdout(io.StringIO()))
        for path, text in FILES.items():
            (self.tree / path).parent.mkdir(parents=True, exist_ok=True)
            (self.tree / path).write_text(text)
        self.git("init")
        self.commit()

    def git(self, *arguments: str) -> None:
        subprocess.run(["git", "-c", "user.name=test", "-c", "user.email=test@example.com", "-c", "commit.gpgSign=false", *arguments],
                       cwd=self.tree, check=True, capture_output=True)

    def commit(self) -> None:
        self.git("add", ".")
        self.git("commit", "-m", "change")

    def edit(self, path: str) -> None:
        with open(self.tree / path, "a", encoding="utf-8") as file:
            file.write("// edited\n")

    def pending(self, commit: str = "", passed: str = "", settings: str = "dev") -> list[str]:
        found = areas.Areas(self.tree)
        return [test for _, test in selection.pending(found, selection.begin(found, settings, commit), TESTS, SLOW, passed)]

    def all_passed(self) -> str:
        found = areas.Areas(self.tree)
        state = selection.begin(found, "dev")
        return "".join(f"commit {test.split()[0]} {selection.key_of(found, state, test.split()[0])}\n" for test in TESTS)

    def test_a_change_selects_its_areas_and_those_that_need_them(self) -> None:
        for path, tests in {"README.md": [QUICK], "db/backup/job.cpp": [BACKUP, QUICK], "db/backup/new file.cpp": [BACKUP, QUICK],
                            "db/pods.cpp": [DATABASE, BACKUP, QUICK], "tests/db_test.cpp": [DATABASE, QUICK], "base.cpp": TESTS}.items():
            self.edit(path)
            self.assertEqual(self.pending("HEAD"), tests, path)
            self.commit()
            self.assertEqual(self.pending("HEAD~1"), tests, path)
        self.assertIn("no area of tests/areas lists base.cpp", self.said.getvalue())

    def test_a_moved_file_counts_where_it_was_too(self) -> None:
        self.git("mv", "db/pods.cpp", "db/backup/pods.cpp")
        self.assertEqual(self.pending("HEAD"), [DATABASE, BACKUP, QUICK])

    def test_a_pass_counts_in_a_tree_without_git_too(self) -> None:
        passed = self.all_passed()
        shutil.rmtree(self.tree / ".git")
        self.assertEqual(self.pending(passed=passed), [])

    def test_no_change_is_named(self) -> None:
        with self.assertRaisesRegex(SystemExit, "nothing has changed since HEAD"):
            self.pending("HEAD")

    def test_a_pass_counts_until_a_file_of_its_area_changes(self) -> None:
        for path, tests in {"README.md": [QUICK, SLOW], "db/backup/job.cpp": [BACKUP, QUICK, SLOW], "base.cpp": TESTS}.items():
            passed = self.all_passed()
            self.assertEqual(self.pending(passed=passed), [])
            self.edit(path)
            self.assertEqual(self.pending(passed=passed), tests, path)

    def test_a_pass_with_other_settings_or_without_a_key_does_not_count(self) -> None:
        self.assertEqual(self.pending(passed=self.all_passed(), settings="asan"), TESTS)
        self.assertEqual(self.pending(passed=f"commit {QUICK}\n"), TESTS)


class Durations(unittest.TestCase):
    def test_serial_tests_add_up_and_the_others_overlap(self) -> None:
        def test(name: str, **properties: object) -> dict[str, object]:
            return {"name": name, "properties": [{"name": key, "value": value} for key, value in properties.items()]}

        tests = [test("e2e.alone", RUN_SERIAL=True), test("e2e.a", RESOURCE_LOCK=["x"]), test("e2e.new", RESOURCE_LOCK=["x"]),
                 test("e2e.b")]
        self.assertEqual(durations.expected(tests, {"e2e.alone": 100, "e2e.a": 30, "e2e.b": 50}, 4), (100 + 30 + 70, 1))


class Stalest(unittest.TestCase):
    RECORD = ("# comment\ne2e.Never 120\ne2e.Old 5 2027-01-01T00:00Z passed 600\ne2e.Newer - 2027-01-02T00:00Z passed 60\n"
              "unit.Newest - 2027-01-03T00:00Z passed 1\n")

    def chosen(self, minutes: int, *unrecorded: str) -> list[str]:
        known, entries = durations.parse(self.RECORD)
        return stalest.choose([*entries, *unrecorded], entries, known, minutes)

    def test_those_that_never_ran_come_first_and_then_the_oldest(self) -> None:
        self.assertEqual(self.chosen(13, "unit.Never", "e2e.Never"), ["e2e.Never", "unit.Never", "e2e.Old"])
        self.assertEqual(self.chosen(12), ["e2e.Old", "e2e.Newer", "unit.Newest"])

    def test_a_slow_test_is_not_passed_over(self) -> None:
        self.assertEqual(self.chosen(5, "e2e.Never"), ["e2e.Never"])
        self.assertEqual(self.chosen(5), ["e2e.Old"])

    def test_only_long_tests_that_did_not_fail_are_recorded(self) -> None:
        long = '<properties><property name="cmake_labels" value="e2e;long"/></properties>'
        results = f"""<testsuite><testcase name="e2e.A  # 1" time="61.6" status="run">{long}</testcase>
            <testcase name="e2e.B" time="1" status="run">{long.replace(";long", "")}</testcase>
            <testcase name="e2e.C" time="1" status="fail">{long}</testcase>
            <testcase name="e2e.D" time="0" status="notrun"><skipped message="SKIP_RETURN_CODE=77"/>{long}</testcase>
            <testcase name="e2e.E" time="0" status="notrun"><skipped message="Unable to find executable"/>{long}</testcase></testsuite>"""
        entries = stalest.entries_in(results, "now")
        self.assertEqual(entries, {"e2e.A": durations.Entry("now", "passed", 62), "e2e.D": durations.Entry("now", "skipped", 0)})
        known = {"e2e.A": 50, "e2e.B": 1}
        self.assertEqual(durations.parse(durations.render(known, entries)), (known, entries))


class OfThisTree(unittest.TestCase):
    found = areas.Areas(TOP)

    def test_every_pattern_matches_a_file(self) -> None:
        for name, section in areas.sections_of(TOP).items():
            for pattern in f"{section['sources']} {section['tests']}".split():
                self.assertTrue(any(re.fullmatch(pattern, path) for path in self.found.files), f"{name}: {pattern}")

    def test_an_edit_of_a_test_selects_that_test(self) -> None:
        for test, paths in self.found.defined_in.items():
            own = self.found.of_test(f"stage.{test}")
            for path in paths:
                self.assertTrue(not own or own & self.found.of_path(path), test)

    def test_a_tier_selects_its_own_tests_and_no_others(self) -> None:
        self.assertEqual(self.found.of_path("operator/plan/cache/pods.cpp"), {"cache"})
        self.assertEqual(self.found.of_test("e2e.Cache.KeepsItsDataWhileMembersGo"), {"cache"})
        self.assertEqual(self.found.of_path("operator/plan/database/pods.cpp"), {"database", "backup", "copies", "shards", "regions"})
        self.assertEqual(self.found.of_path("operator/plan/stateful/volumes.cpp"), {areas.SHARED})


if __name__ == "__main__":
    unittest.main()
