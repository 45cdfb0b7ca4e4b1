"""The limit and the checks of the bucket's relay, on loopback. The test plays the gateway."""
import pathlib
import select
import socket
import sys
import unittest
from unittest import mock

sys.path.insert(0, str(pathlib.Path(__file__).parents[2] / "bundle"))
from scalableapp.bucket import exchange, relay  # noqa: E402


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


class Pieces(unittest.TestCase):
    def test_a_form_is_refused_before_its_file_however_it_arrives(self):
        start = (b'POST /uploads HTTP/1.1\r\ncontent-type: multipart/form-data; boundary="b"\r\n\r\n'
                 b"--b\r\nContent-Disposition: form-data; name=Key\r\n\r\na/${filename}\r\n--b")
        for size in range(1, len(start) + 1):
            watched = exchange.Exchange()
            with self.assertRaises(exchange.Refusal, msg=size):
                for at in range(0, len(start), size):
                    watched.check_request(start[at:at + size])

    def test_no_byte_of_another_version_is_passed_on(self):
        watched = exchange.Exchange()
        watched.check_request(b'GET /uploads/a HTTP/1.1\r\nrange: bytes=1-\r\nIf-Range: "1"\r\n\r\n')
        self.assertEqual(watched.checked_response(b'HTTP/1.1 206 Partial Content\r\nETag: "2"\r', False), b"")
        with self.assertRaises(exchange.FileChanged) as change:
            watched.checked_response(b"\n\r\nrest", False)
        self.assertEqual(change.exception.request, b'GET /uploads/a HTTP/1.1\r\nIf-Range: "1"\r\n\r\n')


if __name__ == "__main__":
    unittest.main(warnings="ignore")
