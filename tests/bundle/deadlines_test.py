"""Waits during which writes are stopped end although the other side never answers."""
import os
import signal

from import_test import FOLLOW, ImportLab
from lab import HOSTS, Lab, Pod, eventually, sh
from member_lab import MemberLab, main
from shard_lab import SmallShardLab

SERVER = """
from patroni.postgresql.mpp import get_mpp
from scalableapp import bounded_waits
from scalableapp.wiring import ConfigHandler, Ha, Postgresql, Rewind

bounded_waits.ARCHIVER_SECONDS = 1
bounded_waits.TO_SOURCE.update(keepalives_idle=1, keepalives_interval=1, tcp_user_timeout=2000)
bounded_waits.limit_shutdown(Ha, Postgresql, Rewind)
bounded_waits.limit_silence(Rewind, ConfigHandler)
data, sockets = values
server = Postgresql({"name": "pg", "scope": "pg", "data_dir": data, "listen": "pg:5432", "retry_timeout": 10, "use_unix_socket": True,
                     "authentication": {"superuser": {"username": "postgres"}}, "pgpass": sockets + "/pgpass",
                     "parameters": {"unix_socket_directories": sockets, "wal_level": "replica"}}, get_mpp({}))
"""
# Makes a step of the mover freeze the session that it is about to use, once.
FREEZE = """
import os, signal

def freeze_before(owner, name, cursor_of):
    step = getattr(owner, name)

    def frozen(*arguments):
        setattr(owner, name, step)
        with open("frozen", "w") as file:
            file.write(str(pid := cursor_of(*arguments).connection.get_backend_pid()))
        os.kill(pid, signal.SIGSTOP)
        step(*arguments)

    setattr(owner, name, frozen)
"""


class OfAServer(Lab):
    def test_a_repository_that_hangs_does_not_hold_up_a_restart(self) -> None:
        pod = Pod(self, "pg", HOSTS["pg"])
        pod.initdb()
        with open(pod.data + "/postgresql.auto.conf", "a", encoding="ascii") as file:
            file.write("archive_mode = on\narchive_command = 'sleep 3600'\n")
        sh("pg_ctl", "start", "-D", pod.data, "-l", pod.path("log"), "-o", f"-F -h pg -k {pod.folder}", **pod.options())
        pod.sql("SELECT pg_switch_wal()", "CREATE TABLE orders ()", "SELECT pg_switch_wal()", database="postgres")
        restart = SERVER + "server.start = lambda *_, **__: True\nserver.restart()\nresult = server.controldata()['Database cluster state']"
        self.assertEqual(pod.evaluate(restart, pod.data, pod.folder), "shut down")
        self.assertGreater(sum(name.endswith(".ready") for name in os.listdir(pod.data + "/pg_wal/archive_status")), 1)


class OfAHandover(MemberLab):
    def test_a_repository_that_hangs_does_not_keep_the_primary_from_becoming_a_standby(self) -> None:
        primary, standby = self.start_members(replicas=1, durability="Asynchronous")
        primary.sql("ALTER SYSTEM SET archive_mode = on", "ALTER SYSTEM SET archive_command = 'sleep 3600'")
        self.assertEqual(primary.status_of("/restart", {"role": "primary"}), 200)
        self.await_whole()
        primary.sql("SELECT pg_switch_wal()", "CREATE TABLE orders AS SELECT 7")
        self.configure(standby_cluster={"host": "source"})  # as regions/state.py stops a region's writes
        eventually("it leads as a standby", lambda: primary.status_of("/standby-leader") == 200 and
                   primary.run("pg_isready", "-h", primary.folder).returncode == 0)
        self.assertIn("stopping the archiver", primary.read("log"))
        self.assertNotIn("was interrupted", primary.read("log").partition("stopping the archiver")[2])
        self.assertEqual([one.sql("TABLE orders") for one in (primary, standby)], ["7", "7"])


class OfARewind(Lab):
    def test_it_ends_when_its_source_is_cut_off(self) -> None:
        source, pod = Pod(self, "source", HOSTS["source"]), Pod(self, "pg")
        source.create_database()
        source.sql("CREATE FUNCTION pg_catalog.hang(text) RETURNS bytea LANGUAGE sql AS 'SELECT NULL::bytea FROM pg_sleep(3600)'",
                   "ALTER FUNCTION pg_read_binary_file(text) RENAME TO replaced", "ALTER FUNCTION hang RENAME TO pg_read_binary_file")
        source.sql("ALTER ROLE app SUPERUSER PASSWORD 'a'")
        pod.initdb()
        rewind = pod.start(self.python, "-I", "-c", "import sys\nvalues = sys.argv[1:]" + SERVER +
                           "sys.exit(7 + Rewind(server).pg_rewind({'host': 'source', 'dbname': 'app', 'user': 'app', 'password': 'a'}))",
                           pod.data, pod.folder)
        eventually("it waits for an answer", lambda: source.sql("SELECT pid FROM pg_stat_activity WHERE wait_event = 'PgSleep'"))
        sh("ip", "link", "set", "lo", "down")
        self.assertEqual(rewind.wait(120), 7)


class OfAMove(SmallShardLab):
    def test_a_frozen_target_does_not_keep_the_shard_closed(self) -> None:
        with open(os.path.join(self.folder, "mover_stand_in.py"), "r+", encoding="utf-8") as file:
            program = file.read()
            file.seek(0)
            file.write(FREEZE + "from scalableapp.shards import transfer\n"
                       "freeze_before(transfer.Transfer, '_finish_copy', lambda _, new: new.superuser)\n" + program)
        self.create_empty_shards(0, 1)
        self.must("shard_0", "CREATE TABLE orders (id int PRIMARY KEY)")
        self.place(1, 1)
        frozen = int(eventually("the target is frozen", lambda: self.first.read("frozen")))
        self.must("shard_0", "INSERT INTO orders VALUES (1)")
        os.kill(frozen, signal.SIGCONT)
        self.await_idle(1, 1)
        self.assertEqual((self.must("shard_0", "TABLE orders"), self.leftovers()), ("1", []))

    def test_a_target_that_cannot_commit_closes_no_shard(self) -> None:
        target = self.clusters[1]
        self.create_empty_shards(0, 1)
        self.must("shard_0", "CREATE TABLE orders (id int PRIMARY KEY)")
        with self.slow_copy(1, 1):
            target.sql("ALTER SYSTEM SET synchronous_standby_names = 'lost'", "SELECT pg_reload_conf()", "CHECKPOINT")
        eventually("the mover waits", lambda: target.sql("SELECT pid FROM pg_stat_activity WHERE wait_event = 'SyncRep'"))
        self.first.sql("INSERT INTO orders VALUES (1)", database="shard_0")
        target.sql("ALTER SYSTEM RESET synchronous_standby_names", "SELECT pg_reload_conf()")
        self.await_idle(1, 1)
        self.assertEqual(self.must("shard_0", "TABLE orders"), "1")


class OfACutover(ImportLab):
    def test_a_frozen_target_does_not_keep_the_source_closed(self) -> None:
        self.until_following()
        tag = self.target.evaluate(FREEZE + "from scalableapp.mover import move\nmove.CUTOVER_SECONDS = 15\n"
                                   "freeze_before(move.Move, '_copy_sequences', lambda *arguments: arguments[2])" + FOLLOW,
                                   "Cutover 1", "first", "")
        self.assertEqual(tag["refusal"], "the cutover did not finish within 15 s; the source is open again")
        self.at_source("INSERT INTO log VALUES (2)")
        os.kill(int(self.target.read("frozen")), signal.SIGCONT)
        self.assertEqual((self.follow("Cutover 2")["step"], self.target.sql("SELECT count(*) FROM log")), ("Done", "2"))


if __name__ == "__main__":
    main()
