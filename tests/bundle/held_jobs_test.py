"""A restored database runs no subscription and no pg_cron job until the swap."""
import unittest
from typing import Any

from backup_test import RESTORE, VolumeBackups
from lab import HOSTS, Pod, eventually
from scalableapp import contract

# The tests' PostgreSQL has no pg_cron. This has the two columns of its table that decide whether a job runs.
CRON = "CREATE SCHEMA cron; CREATE TABLE cron.job (jobid bigint, active boolean)"
STATE = ("SELECT string_agg(subname, ',') FROM pg_subscription WHERE subenabled",
         "SELECT string_agg(jobid::text, ',' ORDER BY jobid) FROM cron.job WHERE active")


class HeldJobs(VolumeBackups):
    def restored(self, name: str, **environment: str) -> Pod:
        pod = self.pod(name, "restore-")
        pod.environment.update(environment)
        self.assertTrue(pod.evaluate(RESTORE, contract.Restore(self.source, "", "ns/" + name), pod.data))
        pod.start_postgres("wal_retrieve_retry_interval=100")
        return pod

    @staticmethod
    def follow(pod: Pod, is_wanted: bool) -> Any:
        return pod.evaluate("from scalableapp.backup import held_jobs\nhold = held_jobs.Hold()\nhold.follow(True, True)\n"
                            "hold.follow(values[0], True)\nresult = hold.tag", is_wanted)

    def test_they_wait_for_the_swap_and_then_run_as_before(self) -> None:
        publisher = Pod(self, "source", HOSTS["source"])
        publisher.create_database("wal_level=logical")
        publisher.sql("CREATE TABLE prices (n int PRIMARY KEY)", "CREATE PUBLICATION prices FOR TABLE prices", user="app")
        publisher.sql("ALTER ROLE app REPLICATION PASSWORD 'secret'")
        self.add_extension("pg_cron", CRON)
        subscribe = "CREATE SUBSCRIPTION {} CONNECTION 'host=source dbname=app user=app password=secret' PUBLICATION prices WITH ({})"
        self.primary.sql("CREATE TABLE prices (n int PRIMARY KEY)", subscribe.format("prices", "copy_data = false"),
                         subscribe.format("paused", "copy_data = false, enabled = false"),
                         "CREATE EXTENSION pg_cron", "INSERT INTO cron.job VALUES (1, true), (2, false), (3, true)")
        self.insert(2)

        copy = self.restored("copy", SCALABLEAPP_COPY="true")
        self.assertEqual(self.follow(copy, False), [])
        self.assertEqual(copy.sql(*STATE), "")
        copy.stop_postgres()

        pod = self.restored("restored")
        self.assertEqual(self.follow(pod, True), ["2 pg_cron jobs in app", "the subscription prices in app"])
        self.assertEqual(pod.sql(*STATE), "")
        self.assertEqual(self.follow(self.primary, True), [], "data that no restore of this release has touched")
        self.assertEqual(self.primary.sql(*STATE), "prices\n1,3")

        self.primary.stop_postgres()  # the slot is free, as after a disaster
        publisher.sql("INSERT INTO prices VALUES (7)")
        self.assertEqual(pod.sql("SELECT count(*) FROM prices, pg_sleep(1)", "SELECT count(pid) FROM pg_stat_subscription"), "0\n0")
        self.assertEqual(self.follow(pod, False), [])
        self.assertEqual(pod.sql(*STATE), "prices\n1,3")
        eventually("the row arrives", lambda: pod.sql("SELECT n FROM prices") == "7", 60)
        self.assertEqual(self.follow(pod, True), [], "a later scale to zero holds nothing")


if __name__ == "__main__":
    unittest.main()
