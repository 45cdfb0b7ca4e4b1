"""Backups in Google Cloud Storage and Azure Blob Storage, against the emulators fake-gcs-server and Azurite. Cloud identities are checked
as configuration only."""
import base64
import hashlib
import hmac
import http.server
import json
import os
import ssl
import threading
import unittest
import urllib.parse
import urllib.request
from dataclasses import replace
from typing import Any

from backup_test import PASSPHRASE, Backups
from lab import HOSTS, Lab, Pod, eventually, get, sh
from scalableapp import contract

AZURE_KEY = base64.b64encode(b"the key of the storage account").decode()


class CloudBackups(Backups):
    kind: str
    host: str

    def prepare(self, fields: dict[str, str]) -> None:
        self.store = Pod(self, "store")
        key, self.certificate = self.self_signed(self.host)
        self.key_file, self.certificate_file = self.store.write("tls.key", key), self.store.write("tls.crt", self.certificate)
        bucket = contract.Bucket(bucket="backups", path="ns/shop/uid", secret_name="keys", **fields)
        self.repository = contract.Repository(id="bucket", encryption_secret_name="passphrase", **{self.kind: bucket})
        self.source = contract.RestoreSource(encryption_secret_name="passphrase", **{self.kind: replace(bucket, path="ns/shop")})

    def log_in_with(self, secret: dict[str, Any]) -> None:
        self.secrets = {self.kind: {**secret, "ca.crt": self.certificate}, "encryption": PASSPHRASE}

    def send(self, request: urllib.request.Request) -> bool:
        context = ssl.create_default_context(cafile=self.certificate_file)
        with urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=context)).open(request):
            return True

    def back_up_restore_and_expire(self, credentials: str) -> None:
        self.start_primary()
        self.start_backup_pod()
        first = self.await_first_backup()["name"]
        self.assertEqual(get("backup", "/status")["credentials"], credentials)
        self.assertEqual(get("pg", "/cluster")["members"][0]["tags"]["archive"]["credentials"], credentials)
        self.insert(2)
        before_delete = self.moment()
        self.primary.sql("DELETE FROM orders")
        self.insert(3)
        self.assertEqual(self.ask("now")["type"], "Incremental")
        self.assertEqual(self.restore(before_delete), "1,2")
        newest = self.ask("full")["name"]
        self.backup.evaluate("from scalableapp.backup import pgbackrest\npgbackrest.Configuration('repository').run('expire', values[0])",
                             "--set=" + first)
        self.assertEqual([one["name"] for one in self.ask("list")["backups"]], [newest])
        self.insert(4)
        self.assertEqual(self.rehearse("SELECT sum(n) FROM orders"), "7")


class TokenEndpoint(http.server.BaseHTTPRequestHandler):
    """Stands in for Google's OAuth server. It checks whose assertion it gets, but not the signature."""

    def do_POST(self) -> None:
        assertion = urllib.parse.parse_qs(self.rfile.read(int(self.headers["Content-Length"])).decode())["assertion"][0]
        is_known = json.loads(base64.urlsafe_b64decode(assertion.split(".")[1] + "=="))["iss"] == "backups@project.example"
        body = json.dumps({"access_token": "token", "token_type": "Bearer", "expires_in": 3600} if is_known else
                          {"error": "invalid_grant", "error_description": "Invalid grant: account not found"}).encode()
        self.send_response(200 if is_known else 400)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_: Any) -> None:
        pass


class InGcs(CloudBackups):
    kind, host = "gcs", "gcs"

    def test_with_a_key_file(self) -> None:
        self.prepare({"endpoint": "https://gcs:4443"})
        self.start(os.environ["STORE_SERVER"], "-backend", "memory", "-host", HOSTS["gcs"], "-port", "4443", "-log-level", "error",
                   "-external-url", "https://gcs:4443", "-cert-location", self.certificate_file, "-private-key-location", self.key_file)
        eventually("the bucket exists", lambda: self.send(urllib.request.Request(
            "https://gcs:4443/storage/v1/b", b'{"name": "backups"}', {"Content-Type": "application/json"})))
        tokens = http.server.ThreadingHTTPServer((HOSTS["gcs"], 4444), TokenEndpoint)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(self.certificate_file, self.key_file)
        tokens.socket = context.wrap_socket(tokens.socket, server_side=True)
        threading.Thread(target=tokens.serve_forever, daemon=True).start()
        self.addCleanup(tokens.server_close)
        self.addCleanup(tokens.shutdown)
        key = {"type": "service_account", "client_email": "backups@project.example", "token_uri": "https://gcs:4444/token",
               "private_key": sh("openssl", "genpkey", "-quiet", "-algorithm", "RSA") + "\n"}
        self.log_in_with({"key.json": json.dumps(key, indent=2).replace("\n", "\r\n").encode("utf-16")})
        self.back_up_restore_and_expire("KeyFile")
        self.assertRegex(self.restore(secrets={"restore-gcs": {"key.json": "{}"}}), 'Secret "keys" is not the JSON key')
        self.assertRegex(self.restore(secrets={"restore-gcs": {"key.json": json.dumps({**key, "client_email": "gone@project.example"})}}),
                         "account not found")
        self.assertRegex(self.restore(gcs=replace(self.source.gcs, path="ns/other")), "correct `from.gcs.path`")


class InAzure(CloudBackups):
    kind, host = "azure", "shopdata.blob"

    def setUp(self) -> None:
        super().setUp()
        self.prepare({"endpoint": "https://blob:10000", "account": "shopdata"})
        self.start(os.environ["STORE_SERVER"], "--blobHost", HOSTS[self.host], "--inMemoryPersistence", "--silent", "--disableTelemetry",
                   "--cert", self.certificate_file, "--key", self.key_file, cwd=self.store.folder,
                   env={"PATH": os.environ["PATH"], "AZURITE_ACCOUNTS": "shopdata:" + AZURE_KEY})
        of_account = self.signed({"_account": "shopdata", "sp": "wc", "ss": "b", "srt": "c", "st": "", "se": "2099-01-01", "sip": "",
                                  "spr": "https", "sv": "2019-12-12", "_end": ""})
        eventually("the container exists", lambda: self.send(urllib.request.Request(
            f"https://{self.host}:10000/backups?restype=container&{of_account}", b"", method="PUT")))

    @staticmethod
    def signed(fields: dict[str, str]) -> str:
        """A SAS token. Fields whose names begin with an underscore are only signed."""
        signature = hmac.digest(base64.b64decode(AZURE_KEY), "\n".join(fields.values()).encode(), hashlib.sha256)
        return urllib.parse.urlencode({**{name: value for name, value in fields.items() if value and name[0] != "_"},
                                       "sig": base64.b64encode(signature)})

    def token(self) -> str:
        """For the container only."""
        return self.signed({"sp": "racwdl", "st": "", "se": "2099-01-01", "_resource": "/blob/shopdata/backups", "si": "", "sip": "",
                            "spr": "https", "sv": "2019-12-12", "sr": "c", "_snapshot and response headers": "\n" * 5})

    def test_with_the_key_of_the_account(self) -> None:
        self.log_in_with({"AZURE_STORAGE_KEY": AZURE_KEY + "\n"})
        self.back_up_restore_and_expire("AccountKey")
        self.assertRegex(self.restore(secrets={"restore-azure": {"AZURE_STORAGE_KEY": "d3Jvbmc="}}), "403.*check the keys")
        self.assertRegex(self.restore(secrets={"restore-azure": {"AZURE_STORAGE_KEY": ""}}), "neither `AZURE_STORAGE_KEY` nor")

    def test_with_a_sas_token(self) -> None:
        self.log_in_with({"AZURE_STORAGE_SAS_TOKEN": "?" + self.token()})
        self.back_up_restore_and_expire("SAS")
        forged = self.token().replace("sig=", "sig=Forged")
        refusal = self.restore(secrets={"restore-azure": {"AZURE_STORAGE_SAS_TOKEN": forged}})
        self.assertIn("403", refusal)
        self.assertNotIn("Forged", refusal)


class Identities(Lab):
    def options(self, kind: str, region: str = "eu-central-1", **environment: str) -> Any:
        pod = Pod(self, f"{kind}-{region}-{len(environment)}")
        pod.mount("encryption", PASSPHRASE)
        pod.environment.update(environment)
        # `help` checks every option of the file, and opens no connection.
        return pod.evaluate("from scalableapp.backup import pgbackrest, stores\noptions = stores.bucket_options(values[0])\n"
                            "configuration = pgbackrest.Configuration('test')\nconfiguration.write(options)\n"
                            "result = {**options, 'credentials': stores.credentials_in(options), "
                            "'help': configuration.run('help', 'info')}",
                            contract.Location(encryption_secret_name="passphrase", **{kind: contract.Bucket("b", "p", region=region)}))

    def test_a_pod_without_keys_uses_what_its_platform_gave_it(self) -> None:
        google = self.options("gcs")
        self.assertEqual(google["credentials"], "WorkloadIdentity")
        self.assertRegex(google["help"], r"(?s)--repo-gcs-key-type.*?current=auto")
        self.assertEqual(self.options("s3")["credentials"], "NodeRole")
        for region, host in (("eu-central-1", "sts.eu-central-1.amazonaws.com"), ("cn-north-1", "sts.cn-north-1.amazonaws.com.cn")):
            amazon = self.options("s3", region, AWS_WEB_IDENTITY_TOKEN_FILE="/token")
            self.assertEqual(amazon["credentials"], "WebIdentity")
            self.assertIn(host, "".join(amazon["help"].split()))


if __name__ == "__main__":
    unittest.main()
