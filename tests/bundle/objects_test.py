"""Extensions, databases and roles on a real PostgreSQL."""
import unittest
from dataclasses import replace
from typing import Any

from lab import HOSTS, Lab, Pod
from scalableapp import contract

WANTED = contract.Objects(id="1", owner="100% shop", extensions=("earthdistance",), preloaded=(),
                          databases=(contract.DeclaredDatabase("billing", ("uuid-ossp",)),),
                          roles=(contract.DeclaredRole("user", "ReadOnly"),))


class Objects(Lab):
    def ensure(self, **changes: Any) -> Any:
        self.wanted = replace(WANTED, **changes)
        return self.primary.evaluate("from scalableapp import declared_objects\nresult = declared_objects.ensure(*values)", self.wanted)

    def test_they_are_created_once_and_never_dropped(self) -> None:
        self.primary = Pod(self, "pg", HOSTS["pg"])
        self.primary.create_database()
        sql = self.primary.sql
        sql('CREATE SCHEMA "a b"', 'CREATE TABLE "a b"."{0}%s" (n serial)', "ALTER DATABASE app SET default_transaction_read_only = on",
            "ALTER ROLE app SET default_transaction_read_only = off", user="app")
        self.assertEqual(self.ensure(extensions=['x"; DROP DATABASE app; --'])["reason"], "ExtensionMissing")
        self.assertEqual(self.ensure(extensions=["pg_stat_statements"], preloaded=["pg_stat_statements"])["reason"], "WaitingForRestart")
        self.assertEqual(sql("SELECT count(*) FROM pg_roles WHERE rolname IN ('billing', 'user')"), "0")

        self.assertEqual(self.ensure(), {"id": "1", "needPassword": ["billing", "user"]})
        sql("ALTER DATABASE app RESET ALL", database="postgres")
        for role in ("billing", "user"):
            self.primary.evaluate("from scalableapp import declared_objects\ndeclared_objects.set_password(*values)",
                                  self.wanted, role, "of-" + role)
        self.assertEqual(self.ensure(), {"id": "1"})
        self.assertEqual(self.ensure(owner="a restored copy"), {"id": "1", "needPassword": ["billing", "user"]})
        login = self.primary.run("psql", "postgresql://billing:of-billing@pg/billing", "-Atc", "SELECT uuid_nil() IS NOT NULL")
        self.assertEqual(login.stdout, "t\n", login.stderr)
        self.assertEqual(sql("SELECT earth() > 0", user="app"), "t")

        sql("CREATE SCHEMA later", "CREATE TABLE later.orders (n serial)", user="app")
        tables = ('"a b"."{0}%s"', "later.orders")
        for access in ("ReadOnly", "ReadWrite", "ReadOnly"):
            self.assertEqual(self.ensure(roles=(contract.DeclaredRole("user", access),)), {"id": "1"})
            for table in tables:
                sql("SELECT * FROM " + table, user="user")
                written = self.primary.run("psql", "postgresql://user:of-user@pg/app", "-c", f"INSERT INTO {table} DEFAULT VALUES")
                self.assertEqual(written.returncode == 0, access == "ReadWrite", written.stderr)

        self.assertEqual(self.ensure(extensions=[], databases=[], roles=[]), {"id": "1"})
        self.assertEqual(sql("SELECT count(*) FROM pg_extension", database="billing"), "2")


if __name__ == "__main__":
    unittest.main()
