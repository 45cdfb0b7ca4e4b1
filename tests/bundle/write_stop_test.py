"""`KeepWAL`: while the repository is down, the primary refuses writes before its volume is full, and loses no WAL."""
import json
import subprocess
import time

from archive_lab import VOLUME_MIB, ArchiveLab, SmallMember
from lab import HOSTS, Pod, eventually, get, sh
from member_lab import PASSWORD, main
from pooler_sessions_test import Session
from pooler_test import URL
from scalableapp import contract


class Stopped(ArchiveLab):
    def stop_writes(self, standbys: int) -> SmallMember:
        return self.stop_writes_of(self.begin(standbys))

    def stop_writes_of(self, primary: SmallMember) -> SmallMember:
        self.repository("down")
        self.fill()
        eventually("it says that it refuses writes", lambda: "refusesWritesSince" in primary.tags()["archive"])
        self.assertFalse(self.order())
        self.assertEqual(primary.ask("SELECT count(*) FROM catalog"), "20000")
        return primary

    def expect_writes(self, primary: SmallMember) -> None:
        eventually("it takes writes", self.order, 60)
        eventually("it says so", lambda: "refusesWritesSince" not in primary.tags()["archive"])
        self.assertIs(self.leader(), primary)
        self.assertNotIn("PANIC", primary.read("log"))

    def expect_whole_archive(self) -> None:
        self.repository("well")
        self.assertEqual(self.finished.keys() - self.archived(), set())


class WaysOut(Stopped):
    def test_a_larger_volume_the_repository_and_keep_serving_each_resume_writes(self) -> None:
        primary = self.stop_writes(standbys=0)
        sh("mount", "-o", f"remount,size={VOLUME_MIB + 128}m", primary.folder)
        self.expect_writes(primary)

        self.fill()
        self.assertFalse(self.order())
        self.expect_whole_archive()
        self.expect_writes(primary)
        self.assertEqual(primary.ask("SHOW autovacuum"), "on")

        self.repository("down")
        self.fill()
        self.assertFalse(self.order())
        self.configure(scalableapp=json.dumps({**json.loads(self.config()["scalableapp"]), "mostWaitingMiB": 512}))
        self.expect_writes(primary)


class BehindAPooler(Stopped):
    def test_pooled_clients_follow_both_ends_of_the_stop(self) -> None:
        def pooler(name: str, mode: str) -> str:
            pod = Pod(self, name, HOSTS[name])
            pod.mount("pooler", {"username": "app", "password": "of-clients", "database": "app"})
            pod.start(*pod.module("pooler.main", contract.PoolerSettings(
                mode=mode, max_client_connections=100, pool_size=10, tls_required=False, tls_names=(name,), write_host="members",
                read_host="members")))
            eventually("the pooler is ready", lambda: get(name, "/ready") == {})
            return URL.replace("@pooler", "@" + name)

        def writers(clients: list[Session]) -> int:
            return sum(client.ask("INSERT INTO carts DEFAULT VALUES RETURNING 'written'") == "written" for client in clients)

        primary = self.begin(standbys=0)
        primary.sql("SET ROLE app", "CREATE TABLE carts (n int)")
        early = pooler("pooler", "Transaction")
        clients = [Session(self, early) for _ in range(8)]
        self.assertEqual(writers(clients), 8)
        self.stop_writes_of(primary)
        eventually("none writes", lambda: not writers(clients) and not writers(clients), 20)

        late = pooler("pooler-2", "Session")
        clients += [Session(self, late) for _ in range(4)]
        self.assertEqual(writers(clients), 0)
        self.repository("well")
        self.expect_writes(primary)
        eventually("all write", lambda: writers(clients) == 12, 20)
        eventually("so do new clients", lambda: writers([Session(self, early), Session(self, late)]) == 2, 20)


class InsistentClient(Stopped):
    def test_one_that_asks_for_read_write_is_shut_out_in_time(self) -> None:
        def write() -> "subprocess.CompletedProcess[str]":
            return primary.run("psql", f"postgresql://app:{PASSWORD}@{primary.address}/app", "-c",
                               "BEGIN READ WRITE; SELECT pg_logical_emit_message(true, '', repeat('x', 2000000)); COMMIT")

        primary = self.stop_writes(standbys=1)
        eventually("it is refused", lambda: "pg_hba.conf rejects" in write().stderr)
        self.assertTrue(self.is_whole(), "replication goes on")
        self.expect_whole_archive()
        self.expect_writes(primary)
        eventually("it is admitted again", lambda: write().returncode == 0)


class Subscription(Stopped):
    def test_it_pauses_with_the_writes_and_catches_up(self) -> None:
        primary = self.begin(standbys=0)
        source = Pod(self, "source", "127.0.0.1")
        source.create_database("wal_level=logical")
        source.sql("CREATE TABLE feed (t text)", "CREATE PUBLICATION feed FOR TABLE feed")
        primary.sql("CREATE TABLE feed (t text)",
                    f"CREATE SUBSCRIPTION feed CONNECTION 'host={source.folder} dbname=app user=postgres' PUBLICATION feed")
        self.stop_writes_of(primary)
        eventually("its worker has ended", lambda: primary.ask("SELECT count(pid) FROM pg_stat_subscription") == "0", 10)
        time.sleep(1)  # PostgreSQL may start it once more
        for _ in range(10):
            source.sql("INSERT INTO feed SELECT repeat('x', 1000) FROM generate_series(1, 1000)")
            time.sleep(0.5)
        self.assertEqual(primary.ask("SELECT count(*) FROM feed"), "0")
        self.expect_whole_archive()
        eventually("it has every row", lambda: primary.ask("SELECT count(*) FROM feed") == "10000", 30)


class FormerPrimary(Stopped):
    def test_its_successor_leaves_it_room_to_keep_its_wal(self) -> None:
        former = self.stop_writes(standbys=1)
        self.switchover()
        self.fill()
        self.assertFalse(self.order())
        self.assertIsNot(successor := self.primary(), former)
        self.expect_whole_archive()
        self.expect_writes(successor)


if __name__ == "__main__":
    main()
