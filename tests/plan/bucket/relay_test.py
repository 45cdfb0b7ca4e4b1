"""The limit of the bucket's relay, on loopback. The test plays the gateway."""
import pathlib
import select
import socket
import sys
import unittest
from unittest import mock

sys.path.insert(0, str(pathlib.Path(__file__).parents[2] / "bundle"))
from scalableapp.bucket import relay  # noqa: E402


class Limit(unittest.TestCase):
    def setUp(self):
        self.gateway, self.front = (self.enterContext(socket.create_server(("127.0.0.1", 0))) for _ in range(2))
        with mock.patch.object(relay, "listen", return_value=self.front):
            self.relay = relay.Relay(0, self.gateway.getsockname(), 10)

    def readable(self, connection):
        for _ in range(100):
            if select.select([connection], [], [], 0)[0]:
                return connection
            self.relay.step()
        self.fail("nothing arrives")

    def connect(self):
        return self.enterContext(socket.create_connection(self.front.getsockname()))

    def link(self):
        return self.connect(), self.enterContext(self.readable(self.gateway).accept()[0])

    def test_a_full_relay_keeps_its_clients_and_closes_further_ones(self):
        links = [self.link() for _ in range(7)]
        self.assertFalse(self.relay.was_nearly_full())
        links += [self.link() for _ in range(3)]
        self.assertTrue(self.relay.was_nearly_full())
        for _ in range(5):
            self.assertEqual(self.readable(self.connect()).recv(1), b"")
        for client, gateway in links:
            gateway.send(b"x")
            self.assertEqual(self.readable(client).recv(1), b"x")

    def test_a_request_that_the_gateway_refuses_is_reported(self):
        client, gateway = self.link()
        for status, is_reported in ((b"200 OK", False), (b"503 Service Unavailable", True)):
            gateway.send(b"HTTP/1.1 " + status)
            self.readable(client).recv(100)
            self.assertEqual(self.relay.was_nearly_full(), is_reported)


if __name__ == "__main__":
    unittest.main(warnings="ignore")
