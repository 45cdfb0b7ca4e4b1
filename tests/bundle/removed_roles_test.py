"""A role that leaves the spec cannot log in. shards_test.py has the same for a database behind the poolers."""
import unittest
from dataclasses import replace

from lab import HOSTS, Lab, Pod, eventually, sh
from scalableapp import contract

WANTED = contract.Objects(id="1", owner="ScalableApp shop 0b6f6c1e", extensions=(), preloaded=(),
                          databases=(contract.DeclaredDatabase("billing", ()),),
                          roles=(contract.DeclaredRole("reports", "ReadOnly"), contract.DeclaredRole("user", "ReadOnly")))
DECLARE = """from scalableapp import declared_objects
for role in declared_objects.ensure(values[0]).need_password or ():
    declared_objects.set_password(values[0], role, "of-" + role)"""
SHUT_OUT = "from scalableapp import declared_objects\ndeclared_objects.shut_out_removed(*values)"
SESSIONS = "SELECT string_agg(usename, ',' ORDER BY usename) FROM pg_stat_activity WHERE client_addr IS NOT NULL AND datname = 'app'"


class RemovedRoles(Lab):
    def logins(self) -> list[str]:
        return [role for role in ("billing", "own", "reports", "user")
                if self.primary.run("psql", f"postgresql://{role}:of-{role}@pg/app", "-c", "SELECT").returncode == 0]

    def test_they_are_locked_on_every_member_and_work_again_when_they_return(self) -> None:
        primary = self.primary = Pod(self, "pg", HOSTS["pg"])
        primary.create_database()
        primary.sql("CREATE TABLE orders AS SELECT 7 AS n", user="app")
        primary.sql("CREATE ROLE own LOGIN PASSWORD 'of-own'", "COMMENT ON ROLE own IS 'ScalableApp shop reads with it'",
                    'CREATE ROLE "own-pooler"')
        primary.evaluate(DECLARE, WANTED)
        standby = Pod(self, "standby", HOSTS["pg-s1"])
        sh("pg_basebackup", "-h", primary.folder, "-U", "postgres", "-D", standby.data, "-R", "-c", "fast", "-N", **standby.options())
        standby.start_postgres()
        for host in ("pg", "pg-s1"):
            for role in ("own", "reports", "user"):
                self.addCleanup(primary.session(f"postgresql://{role}:of-{role}@{host}/app", "SELECT 1;").communicate)
        primary.evaluate(SHUT_OUT, WANTED, True)
        self.assertEqual(self.logins(), ["billing", "own", "reports", "user"])

        # As in restored data, the roles have the comment of another application.
        fewer = replace(WANTED, owner="ScalableApp restored 5d0a4c53", roles=WANTED.roles[1:])
        for pod in (primary, standby):
            eventually("the session ends",
                       lambda: pod.evaluate(SHUT_OUT, fewer, pod is primary) is None and pod.sql(SESSIONS) == "own,user", 60)
        self.assertEqual(self.logins(), ["billing", "own", "user"])
        primary.evaluate(SHUT_OUT, None, True)
        self.assertEqual(self.logins(), ["own"])
        self.assertEqual(primary.sql("SELECT datname FROM pg_database WHERE datdba = 'billing'::regrole"), "billing")
        self.assertEqual(primary.sql("SELECT rolcanlogin FROM pg_roles WHERE rolname = 'own-pooler'"), "f")

        primary.evaluate(DECLARE, WANTED)
        primary.evaluate(SHUT_OUT, WANTED, True)
        self.assertEqual(self.logins(), ["billing", "own", "reports", "user"])
        self.assertEqual(primary.sql("SELECT n FROM orders", user="reports"), "7")

    def test_the_second_user_shows_a_rotation_unless_it_came_with_restored_data(self) -> None:
        primary = Pod(self, "pg", HOSTS["pg"])
        primary.create_database()

        def answers(user: str) -> list[bool]:
            primary.mount("database", {"username": user, "password": "one"})
            return list(primary.evaluate("from scalableapp import logins\n"
                                         "result = [logins.was_rotated('database', restored) for restored in (False, True)]"))

        self.assertEqual(answers("app"), [False, False])
        primary.sql("CREATE ROLE app_b")
        self.assertEqual(answers("app"), [True, False])
        self.assertEqual(answers("app_b"), [True, True])


if __name__ == "__main__":
    unittest.main()
