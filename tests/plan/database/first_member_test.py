"""first_member_test.py tests/bundle: who makes the first member of a database, when an API server is slow or a member ends."""
import io
import sys
import unittest
import urllib.error

sys.path.insert(0, sys.argv.pop())
from scalableapp import first_member  # noqa: E402

SETTINGS = {"scope": "shop-pg-rw", "kubernetes": {"namespace": "shop"}}


class Server:
    """The notes on the one object; None: it does not exist."""

    def __init__(self, notes=None, silent=0):
        self.notes, self.silent = notes, silent

    def ask(self, settings, method="GET", change=None):
        if self.silent > 0:
            self.silent -= 1
            raise urllib.error.URLError("timed out")
        if self.notes is None:
            raise urllib.error.HTTPError("", 404, "not found", {}, io.BytesIO())
        if method == "PATCH":
            self.notes = {name: value for name, value in {**self.notes, **change["metadata"]["annotations"]}.items()
                          if value is not None}
        return {"metadata": {"annotations": self.notes}}


class Store:
    """As Patroni's: asks once more when a request was not answered in time, and takes what is there for another member's."""

    server, confirms = None, True

    def patch_or_create_config(self, annotations, resource_version=None):
        if self.server.notes and "initialize" in self.server.notes:
            return False
        self.server.notes = dict(annotations)
        return self.confirms

    def initialize(self, create_new=True, sysid=""):
        return self.patch_or_create_config({"initialize": sysid}, None)


class FirstMember(unittest.TestCase):
    def member(self, server, name="shop-pg-0", confirms=True):
        store = type("SignedStore", (Store,), {"server": server, "confirms": confirms})
        first_member.ask_server = server.ask
        first_member.time.sleep = lambda seconds: None
        first_member.sign_notes(store, SETTINGS, name)
        return store()

    def test_one_makes_it_and_the_others_wait(self):
        server = Server()
        self.assertTrue(self.member(server).initialize())
        self.assertFalse(self.member(server, "shop-pg-1").initialize())
        self.assertEqual(server.notes, {"initialize": "", first_member.MAKER: "shop-pg-0"})

    def test_a_note_that_was_written_but_not_confirmed_is_taken_back(self):
        server = Server()
        self.assertFalse(self.member(server, confirms=False).initialize())
        self.assertEqual(server.notes, {})
        self.assertTrue(self.member(server, "shop-pg-1").initialize())

    def test_a_silent_server_is_asked_until_it_answers(self):
        server = Server(silent=3)
        self.assertFalse(self.member(server, confirms=False).initialize())
        self.assertEqual(server.notes, {})

    def test_a_member_that_was_ended_before_it_had_data_begins_anew(self):
        server = Server({"initialize": "", first_member.MAKER: "shop-pg-0", "config": "{}"})
        first_member.ask_server = server.ask
        first_member.take_back_own(SETTINGS, "shop-pg-1")
        self.assertIn("initialize", server.notes)
        first_member.take_back_own(SETTINGS, "shop-pg-0")
        self.assertEqual(server.notes, {"config": "{}"})

    def test_a_finished_cluster_stays(self):
        notes = {"initialize": "7460000000000000000", first_member.MAKER: "shop-pg-0"}
        server = Server(dict(notes))
        first_member.ask_server = server.ask
        first_member.take_back_own(SETTINGS, "shop-pg-0")
        self.assertEqual(server.notes, notes)

    def test_a_first_start_finds_nothing(self):
        first_member.ask_server = Server().ask
        first_member.take_back_own(SETTINGS, "shop-pg-0")


if __name__ == "__main__":
    unittest.main()
