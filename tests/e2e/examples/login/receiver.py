"""Prints the messages that a webhook sends over HTTPS."""
import http.server
import ssl


class Receiver(http.server.BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        print(self.path, self.rfile.read(int(self.headers["Content-Length"])).decode(), flush=True)
        self.send_response(204)
        self.end_headers()


context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
context.load_cert_chain("/tls/certificate", "/tls/key")
server = http.server.HTTPServer(("", 8443), Receiver)
server.socket = context.wrap_socket(server.socket, server_side=True)
server.serve_forever()
