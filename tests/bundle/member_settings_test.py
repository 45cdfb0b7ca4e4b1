"""Whole members follow the operator's settings about removed roles and held jobs, and publish the tags that it reads."""
import json
import unittest
from typing import Any

from lab import eventually
from member_lab import MemberLab


class MemberSettings(MemberLab):
    def tell(self, **settings: Any) -> None:
        self.configure(scalableapp=json.dumps({"protocol": 1, **settings}))

    def test_roles_are_locked_and_jobs_start_only_when_the_settings_say_so(self) -> None:
        primary, standby = self.start_members(replicas=1, roles=[{"name": "reports"}])
        objects = json.loads(json.loads(self.annotations("endpoints/shop-pg-rw-config")["config"])["scalableapp"])["objects"]
        recorded = eventually("the architecture is recorded", lambda: primary.tags().get("collation"))
        self.assertEqual(standby.tags()["architecture"], recorded["architecture"])

        def logs_in() -> bool:
            return primary.run("psql", f"postgresql://reports:secret@{standby.address}/app", "-c", "SELECT").returncode == 0

        def give_password() -> None:
            eventually("it asks for the password", lambda: primary.tags().get("objects", {}).get("needPassword") == ["reports"])
            self.assertEqual(primary.status_of("/password", {"role": "reports", "password": "secret"}), 200)
            eventually("the role logs in", logs_in)

        give_password()
        self.addCleanup(primary.session(f"postgresql://reports:secret@{standby.address}/app", "SELECT 1;").communicate)
        self.tell(holdJobs=True)
        eventually("its session ends", lambda: standby.sql("SELECT count(*) FROM pg_stat_activity WHERE usename = 'reports'") == "0", 30)
        self.assertFalse(logs_in())
        self.tell(holdJobs=True, objects=objects)
        give_password()

        # What a restore and a rotation leave in the data. A member reads it when it becomes the primary.
        primary.sql("CREATE SUBSCRIPTION prices CONNECTION 'host=127.0.0.1 port=1' PUBLICATION prices WITH (connect = false)")
        primary.sql("CREATE TABLE scalableapp_held AS SELECT 'app' AS database, 'subscription' AS kind, 'prices' AS name",
                    "CREATE ROLE app_b", database="postgres")
        self.assertEqual(primary.status_of("/switchover", {"leader": primary.name, "candidate": standby.name}), 200)
        self.assertEqual(eventually("it is reported", lambda: standby.tags().get("held")), ["the subscription prices in app"])
        eventually("the rotation is reported", lambda: standby.tags().get("rotated"))
        self.assertEqual(standby.sql("SELECT subenabled FROM pg_subscription"), "f")
        self.tell()
        eventually("nothing is held", lambda: "held" not in standby.tags())
        self.assertEqual(standby.sql("SELECT subenabled FROM pg_subscription"), "t")


if __name__ == "__main__":
    unittest.main()
