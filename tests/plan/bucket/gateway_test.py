"""The operator's bucket with the clients that applications use. Run by tests/plan/bucket/run."""
import glob
import hashlib
import http.client
import io
import json
import os
import shutil
import signal
import socket
import struct
import subprocess
import sys
import time
import unittest
import urllib.parse
import urllib.request

import boto3
import botocore.exceptions

import pod

HERE = os.path.dirname(os.path.abspath(__file__))
PUBLIC = "https://shop.example"
LARGE_BYTES = 200 << 20
os.environ.update(AWS_EC2_METADATA_DISABLED="true", no_proxy="*", NO_PROXY="*")


def browse(method, url, body=None, headers=None):
    """As a load balancer passes it on: to the pod, with the host and path of the link."""
    parts = urllib.parse.urlsplit(url)
    connection = http.client.HTTPConnection(pod.ADDRESS, timeout=30)
    try:
        connection.request(method, parts._replace(scheme="", netloc="").geturl(), body, {"Host": parts.netloc, **(headers or {})})
        response = connection.getresponse()
        return response.status, response.read()
    finally:
        connection.close()


def form(fields, content):
    parts = [f'--edge\r\nContent-Disposition: form-data; name="{name}"\r\n\r\n{value}\r\n' for name, value in fields.items()]
    parts.append(f'--edge\r\nContent-Disposition: form-data; name="file"; filename="a.txt"\r\n\r\n{content}\r\n--edge--\r\n')
    return "".join(parts).encode(), {"Content-Type": "multipart/form-data; boundary=edge"}


class GatewayTest(pod.PodTest):
    def client(self, endpoint="http://" + pod.ADDRESS, secret=None):
        return boto3.client("s3", endpoint_url=endpoint, region_name=self.binding["region"],
                            aws_access_key_id=self.binding["access-key-id"],
                            aws_secret_access_key=secret or self.binding["secret-access-key"])

    def link(self, operation, key, **more):
        return self.client(PUBLIC).generate_presigned_url(operation, {"Bucket": self.binding["name"], "Key": key}, **more)

    def read(self, key, bucket="uploads"):
        return self.client().get_object(Bucket=bucket, Key=key)["Body"].read()

    def assertRefused(self, code, call, **arguments):
        with self.assertRaises(botocore.exceptions.ClientError) as refusal:
            call(**arguments)
        self.assertEqual(refusal.exception.response["Error"]["Code"], code)


class Interruptions(GatewayTest):
    @staticmethod
    def open_uploads():
        return sum(".sgwtmp" in os.path.realpath(one) for one in glob.glob("/proc/[0-9]*/fd/*"))

    def begin(self, method, url, body=bytes(200000), headers=None):
        """Returns a connection on which all but the last 100,000 bytes were sent."""
        before, sender = self.open_uploads(), socket.create_connection(("127.0.0.1", 7070), timeout=30)
        lines = [f"{name}: {value}" for name, value in {"Host": "shop.example", "Content-Length": len(body), **(headers or {})}.items()]
        sender.sendall("\r\n".join([f"{method} {url.removeprefix(PUBLIC)} HTTP/1.1", *lines, "", ""]).encode() + body[:-100000])
        pod.wait_for("the gateway writes it", lambda: self.open_uploads() > before)
        return sender

    def begin_upload(self, key):
        return self.begin("PUT", self.link("put_object", key))

    def begin_form(self, key):
        post = self.client(PUBLIC).generate_presigned_post("uploads", key)
        return self.begin("POST", post["url"], *form(post["fields"], "x" * 200000))

    def assertStored(self, sizes):
        pod.wait_for("the gateway has ended the uploads", lambda: self.open_uploads() == 0)
        self.assertEqual({os.path.basename(one): os.path.getsize(one) for one in glob.glob(self.volume + "/files/*")}, sizes)

    def test_an_unfinished_upload_or_form_stores_nothing(self):
        self.start()
        self.client().put_object(Bucket="uploads", Key="a", Body=b"whole")
        for begin in (self.begin_upload, self.begin_form):
            for key in ("a", "new"):
                with begin(key) as sender:
                    sender.shutdown(socket.SHUT_WR)
                    self.assertIn(b" 400 ", sender.recv(100))
                with begin(key) as sender:
                    sender.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))  # ends with a reset
                self.assertStored({"a": 5})
        with self.begin_upload("complete") as complete:
            complete.sendall(bytes(100000))
            complete.shutdown(socket.SHUT_WR)
            self.assertIn(b" 200 ", complete.recv(100))
        self.assertStored({"a": 5, "complete": 200000})
        with self.begin_upload("a"), self.begin_form("new"):
            self.process.kill()  # only the relay's process
            try:
                self.assertStored({"a": 5, "complete": 200000})
            finally:
                os.killpg(self.process.pid, signal.SIGKILL)

    def test_an_unfinished_part_is_not_listed(self):
        self.start()
        upload = {"Bucket": "uploads", "Key": "a"}
        upload["UploadId"] = self.client().create_multipart_upload(**upload)["UploadId"]
        with self.begin("PUT", self.client(PUBLIC).generate_presigned_url("upload_part", {**upload, "PartNumber": 1})) as sender:
            sender.shutdown(socket.SHUT_WR)
            self.assertIn(b" 400 ", sender.recv(100))
        self.assertNotIn("Parts", self.client().list_parts(**upload))


class Access(GatewayTest):
    def test_boto3_stores_lists_copies_and_deletes(self):
        self.start()
        s3 = self.client()
        key = "pictures/größe 1+1.png"
        s3.put_object(Bucket="uploads", Key=key, Body=b"picture", ContentType="image/png", Metadata={"owner": "7"})
        head = s3.head_object(Bucket="uploads", Key=key)
        self.assertEqual((head["ContentType"], head["Metadata"]), ("image/png", {"owner": "7"}))
        s3.copy_object(Bucket="uploads", Key="copy", CopySource={"Bucket": "uploads", "Key": key})
        self.assertEqual([item["Key"] for item in s3.list_objects_v2(Bucket="uploads")["Contents"]], ["copy", key])
        s3.delete_object(Bucket="uploads", Key=key)
        self.assertRefused("NoSuchKey", s3.get_object, Bucket="uploads", Key=key)
        self.assertEqual(self.read("copy"), b"picture")
        in_parts = os.urandom(9 << 20)
        s3.upload_fileobj(io.BytesIO(in_parts), "uploads", "parts")
        self.assertTrue(self.read("parts") == in_parts)

    def test_signed_links_work_under_the_public_host(self):
        self.start()
        self.assertEqual(browse("PUT", self.link("put_object", "a b.txt"), b"put")[0], 200)
        link = self.link("get_object", "a b.txt")
        self.assertTrue(link.startswith(PUBLIC + "/uploads/"), link)
        self.assertEqual(browse("GET", link), (200, b"put"))
        self.assertEqual(browse("GET", link, headers={"Range": "bytes=1-"}), (206, b"ut"))
        post = self.client(PUBLIC).generate_presigned_post("uploads", "posted", Conditions=[["content-length-range", 1, 10]])
        self.assertEqual(browse("POST", post["url"], *form(post["fields"], "far too long"))[0], 400)
        self.assertEqual(browse("POST", post["url"], *form(post["fields"], "form"))[0], 204)
        self.assertEqual(self.read("posted"), b"form")
        for secret in (pod.PASSWORD, link.rpartition("=")[2]):
            self.assertNotIn(secret, self.output())

    def test_an_upload_that_would_replace_another_file_is_refused(self):
        self.start()
        s3 = self.client()
        s3.put_object(Bucket="uploads", Key="media/a", Body=b"first")
        for key in ("media/${filename}", "media//a", "/media/a"):
            post = self.client(PUBLIC).generate_presigned_post("uploads", key)
            for content in ("second", "x" * 3000000):
                status, body = browse("POST", post["url"], *form(post["fields"], content))
                self.assertEqual((status, b"<Code>InvalidRequest" in body), (400, True), key)
        for key in ("media//a", "/media/a"):
            self.assertRefused("InvalidRequest", s3.put_object, Bucket="uploads", Key=key, Body=b"second")
            self.assertRefused("InvalidRequest", s3.copy_object, Bucket="uploads", Key=key, CopySource="uploads/media/a")
            self.assertRefused("InvalidRequest", s3.create_multipart_upload, Bucket="uploads", Key=key)
        self.assertRefused("InvalidRequest", s3.put_object, Bucket="uploads", Key="media/a", Body=b"more", WriteOffsetBytes=5)
        self.assertEqual(browse("PUT", self.link("put_object", "media/a"), b"more", {"Content-Range": "bytes 5-8/9"})[0], 400)
        self.assertEqual([item["Key"] for item in s3.list_objects_v2(Bucket="uploads")["Contents"]], ["media/a"])
        self.assertEqual(self.read("media/a"), b"first")
        post = self.client(PUBLIC).generate_presigned_post("uploads", "template")
        content = 'Content-Disposition: form-data; name="key"\r\n\r\n${filename}//'
        self.assertEqual(browse("POST", post["url"], *form(post["fields"], content))[0], 204)
        self.assertEqual(self.read("template"), content.encode())

    def test_a_download_resumes_only_within_one_version(self):
        self.start()
        s3, link = self.client(), self.link("get_object", "a")

        def resumed(validator):
            return browse("GET", link, headers={"Range": "bytes=5-", "If-Range": validator})

        first = s3.put_object(Bucket="uploads", Key="a", Body=b"0123456789")["ETag"]
        self.assertEqual(resumed(first), (206, b"56789"))
        date = s3.head_object(Bucket="uploads", Key="a")["ResponseMetadata"]["HTTPHeaders"]["last-modified"]
        for content in (b"abcdefghij", b"ab", os.urandom(3 << 20)):
            current = s3.put_object(Bucket="uploads", Key="a", Body=content)["ETag"]
            for validator in (first, date, "W/" + current):
                self.assertTrue(resumed(validator) == (200, content), (len(content), validator))
        self.assertTrue(resumed(current) == (206, content[5:]))
        s3.delete_object(Bucket="uploads", Key="a")
        self.assertEqual(resumed(first)[0], 404)

    def test_files_are_private_unless_signed(self):
        self.start()
        self.client().put_object(Bucket="uploads", Key="a", Body=b"private", ACL="public-read")
        for method, path in (("GET", "/uploads/a"), ("GET", "/uploads"), ("PUT", "/uploads/b"), ("DELETE", "/uploads/a")):
            self.assertEqual(browse(method, PUBLIC + path)[0], 403, (method, path))
        link = self.link("get_object", "a")
        self.assertEqual(browse("GET", link.replace("shop.example", "other.example"))[0], 403)
        self.assertEqual(browse("DELETE", link)[0], 403)
        brief = self.link("get_object", "a", ExpiresIn=1)
        pod.wait_for("the link expires", lambda: browse("GET", brief)[0] == 403, 5)
        self.assertRefused("SignatureDoesNotMatch", self.client(secret="another").get_object, Bucket="uploads", Key="a")

    def test_only_files_under_a_public_prefix_need_no_signature(self):
        self.start(publicPrefixes=["media/", *(f"{number:063}/" for number in range(15))])
        s3 = self.client()
        for key in ("media/a", "media2/a", "private/media/a"):
            s3.put_object(Bucket="uploads", Key=key, Body=b"content")
        self.assertEqual(browse("GET", PUBLIC + "/uploads/media/a"), (200, b"content"))
        self.assertEqual(browse("HEAD", PUBLIC + "/uploads/media/a")[0], 200)
        for method, path in (("GET", "/media2/a"), ("GET", "/private/media/a"), ("GET", "/media/../media2/a"), ("GET", "?prefix=media/"),
                             ("GET", "/media/"), ("PUT", "/media/b"), ("DELETE", "/media/a")):
            self.assertIn(browse(method, PUBLIC + "/uploads" + path)[0], (400, 403), (method, path))
        self.kill()
        self.start()
        self.assertEqual(browse("GET", PUBLIC + "/uploads/media/a")[0], 403)

    def test_no_call_locks_the_application_out(self):
        rule = {"Effect": "Allow", "Principal": "*", "Action": "s3:GetObject", "Resource": "arn:aws:s3:::uploads/public/*"}
        policy = json.dumps({"Version": "2012-10-17", "Statement": [rule]})
        os.setxattr(self.made("volume/files"), "user.policy", policy.encode())  # as 0.3 accepted it
        pod.run("chown", "-R", "999:999", self.volume)
        self.start()
        s3 = self.client()
        self.assertRefused("AccessDenied", s3.put_bucket_policy, Bucket="uploads", Policy=policy)
        self.assertRefused("AccessDenied", s3.delete_bucket_policy, Bucket="uploads")
        self.assertRefused("AccessDenied", s3.delete_bucket, Bucket="uploads")
        self.assertRefused("AccessDenied", s3.put_object, Bucket="uploads", Key=".sgwtmp", Body=b"")
        self.assertRefused("AccessDenied", s3.put_object_lock_configuration, Bucket="uploads",
                           ObjectLockConfiguration={"ObjectLockEnabled": "Enabled"})
        for key in ("/", "."):
            self.assertRefused("400", s3.delete_objects, Bucket="uploads", Delete={"Objects": [{"Key": key}]})
        s3.put_bucket_cors(Bucket="uploads", CORSConfiguration={"CORSRules": [{"AllowedMethods": ["GET"], "AllowedOrigins": ["*"]}]})
        s3.put_object(Bucket="uploads", Key="folder/")
        s3.put_object(Bucket="uploads", Key="a", Body=b"stored")
        self.assertEqual(self.read("a"), b"stored")

    def test_the_key_reaches_no_other_bucket(self):
        with open(os.path.join(self.made("volume/buckets/other"), "a"), "w") as file:
            file.write("of somebody else")
        os.setxattr(self.made("volume/buckets/other"), "user.acl", b'{"Owner": "somebody"}')
        pod.run("chown", "-R", "999:999", self.volume)
        self.start()
        s3 = self.client()
        self.assertRefused("AccessDenied", s3.create_bucket, Bucket="second")
        self.assertRefused("AccessDenied", s3.get_object, Bucket="other", Key="a")
        self.assertRefused("AccessDenied", s3.put_object, Bucket="other", Key="b", Body=b"")
        self.assertRefused("AccessDenied", s3.copy_object, Bucket="uploads", Key="a", CopySource="other/a")
        self.assertEqual([bucket["Name"] for bucket in s3.list_buckets()["Buckets"]], ["uploads"])
        admin = subprocess.run(
            [os.environ["LAYERS"].splitlines()[-1] + "/bucket/bin/versitygw", "admin", "list-users"], capture_output=True, text=True,
            env={"ADMIN_ACCESS_KEY_ID": self.binding["access-key-id"], "ADMIN_SECRET_ACCESS_KEY": pod.PASSWORD,
                 "ADMIN_REGION": self.binding["region"], "ADMIN_ENDPOINT_URL": "http://" + pod.ADDRESS})
        self.assertIn("AdminAccessDenied", admin.stdout + admin.stderr)


class BehindHaproxy(GatewayTest):
    """An application with a single S3 client, which has the binding's endpoint."""
    spec = {**GatewayTest.spec, "loadBalancer": {"algorithm": "RoundRobin", "exposure": "Ingress", "host": "localhost"}}

    def setUp(self):
        super().setUp()
        self.start(publicEndpoint=True, publicPrefixes=["media/"])
        with open(os.path.join(self.folder, "haproxy.cfg"), "w") as file:
            file.write("global\n maxconn 500\ndefaults\n mode http\n timeout client 5m\n timeout connect 1m\n"
                       "frontend public\n bind 127.0.0.1:80\n default_backend bucket\n" +
                       self.backend.replace(" init-addr none resolvers cluster", ""))
        balancer = self.enterContext(subprocess.Popen(["haproxy", "-f", file.name]))
        self.addCleanup(balancer.kill)
        pod.wait_for("HAProxy listens", lambda: pod.listens(80))
        self.s3 = self.client(self.binding["endpoint"])

    def stored(self, key, body=b"content", **more):
        self.s3.put_object(Bucket="uploads", Key=key, Body=body, **more)
        return self.s3.generate_presigned_url("get_object", {"Bucket": "uploads", "Key": key})

    @staticmethod
    def headers_of(url, headers=None):
        with urllib.request.urlopen(urllib.request.Request(url, headers=headers or {}), timeout=50) as response:
            return response.headers


class Balancer(BehindHaproxy):
    def test_headers_are_adapted(self):
        foreign = {"X-Amz-Cf-Id": "any", "Cookie": "session=" + "x" * 9000, "Authorization": "Basic dTpw"}
        for url in (self.stored("media/a"), self.binding["url"] + "/media/a"):
            self.assertTrue(url.startswith("http://localhost/uploads/"), url)
            self.assertEqual(self.headers_of(url, foreign)["Content-Security-Policy"], "sandbox")
        self.assertEqual(self.headers_of(self.stored("a", ContentType="video/mp4"))["Content-Security-Policy"], "sandbox allow-same-origin")
        for sent, served in (("aws-chunked", None), ("gzip,aws-chunked", "gzip"), ("aws-chunked, br", "br"), ("gzip", "gzip")):
            self.assertEqual(self.headers_of(self.stored("a", ContentEncoding=sent))["Content-Encoding"], served)


class Browser(BehindHaproxy):
    def test_paused_downloads_leave_room(self):
        path = self.stored("video", bytes(30 << 20)).removeprefix("http://localhost")
        for _ in range(200):
            player = self.enterContext(socket.create_connection(("127.0.0.1", 80), timeout=50))
            player.sendall(f"GET {path} HTTP/1.1\r\nHost: localhost\r\n\r\n".encode())
            self.assertIn(b" 200 ", player.recv(20))
        self.assertEqual(self.headers_of(self.stored("picture"))["Content-Length"], "7")

    def test_chromium_opens_a_link_and_runs_no_script(self):
        link = self.stored("page", b"<p>stored</p><script>document.body.remove()</script>", ContentType="text/html")
        page = subprocess.run(["chromium", "--headless", "--no-sandbox", "--no-proxy-server", "--user-data-dir=" + self.made("profile"),
                               "--dump-dom", link], capture_output=True, text=True, timeout=300)
        self.assertIn("<p>stored</p>", page.stdout, page.stderr)


class Volume(GatewayTest):
    def use_disk(self, name):
        """An ext4 file system of its own. What is only in its page cache is not in the returned file."""
        disk = os.path.join(self.folder, name + ".img")
        if not os.path.exists(disk):
            pod.run("mkfs.ext4", "-q", "-m", "0", "-E", "root_owner=999:999", disk, "200M")
        self.volume = self.made(name)
        self.mount("-o", "loop,commit=600", disk, self.volume)
        return disk

    def test_a_new_path_keeps_the_files_and_the_old_name(self):
        self.start()
        self.client().put_object(Bucket="uploads", Key="a", Body=b"kept")
        self.process.terminate()
        self.assertEqual(self.process.wait(20), 0)
        self.start(path="/media")
        self.assertEqual(self.binding["name"], "media")
        self.assertEqual((self.read("a", "media"), self.read("a", "uploads")), (b"kept", b"kept"))

    def test_acknowledged_uploads_are_on_the_disk(self):
        disk = self.use_disk("disk")
        os.chown(self.made("disk/files"), 999, 999)
        os.chown(self.made("disk/files/restored"), 999, 999)
        self.start()
        s3 = self.client()
        files = {"parts": os.urandom(9 << 20), "top": b"1", "restored/a": os.urandom(5000), "new/folder/b": os.urandom(70000)}
        for key, content in files.items():
            s3.upload_fileobj(io.BytesIO(content), "uploads", key, {"ContentType": "image/png"})
        pod.run("cp", "--sparse=always", disk, os.path.join(self.folder, "after-power-loss.img"))
        self.kill()
        self.use_disk("after-power-loss")
        self.start()
        for key, content in files.items():
            self.assertTrue(self.read(key) == content, key)
            self.assertEqual(s3.head_object(Bucket="uploads", Key=key)["ContentType"], "image/png")

    def test_usage_is_reported_and_a_full_volume_still_serves(self):
        self.use_disk("disk")
        self.start()
        self.assertEqual(self.status()["usedPercent"], 0)
        self.client().put_object(Bucket="uploads", Key="a", Body=b"stored")
        with open(os.path.join(self.volume, "filler"), "wb") as filler:
            free = os.statvfs(self.volume)
            os.posix_fallocate(filler.fileno(), 0, free.f_bavail * free.f_frsize * 82 // 100)
            self.assertEqual(self.status()["usedPercent"], 80)
            self.assertRaises(OSError, os.posix_fallocate, filler.fileno(), 0, 1 << 30)
        self.kill()
        self.start()
        self.assertEqual(self.status()["usedPercent"], 100)
        self.assertEqual(browse("PUT", self.link("put_object", "b"), bytes(50000))[0], 507)
        self.assertEqual(self.read("a"), b"stored")
        self.client().delete_object(Bucket="uploads", Key="a")

    def test_a_file_system_without_attributes_is_reported(self):
        self.mount("-t", "ramfs", "-o", "mode=777", "ramfs", self.volume)
        self.start(port=8008)
        pod.wait_for("a problem is reported", lambda: "problem" in self.status())
        self.assertEqual(self.status()["problem"], "its file system has no extended attributes")
        self.assertFalse(pod.listens(7070))


class FirstGateway(GatewayTest):
    """A volume that versitygw 1.8.0 wrote, which is the gateway of all releases up to 0.8."""

    def start_first_gateway(self):
        self.start()
        self.kill()
        # As those releases prepared the volume.
        pod.run("chattr", "+S", self.volume + "/files")
        os.setxattr(self.volume + "/files", "user.acl", json.dumps({"Owner": self.binding["access-key-id"]}).encode())
        accounts = self.made("accounts")
        with open(accounts + "/users.json", "w") as file:
            account = {"access": self.binding["access-key-id"], "secret": pod.PASSWORD, "role": "user"}
            json.dump({"accessAccounts": {account["access"]: account}}, file)
        program = shutil.copy(os.environ["FIRST_GATEWAY"], accounts)
        pod.run("chown", "-R", "999:999", self.folder + "/accounts")
        os.chmod(self.folder, 0o755)
        self.process = subprocess.Popen(
            [program, "--port", pod.ADDRESS, "--region", self.binding["region"], "--quiet", "--iam-dir", accounts, "--disable-acl",
             "posix", "--bucketlinks", self.volume + "/buckets"], env={"ROOT_ACCESS_KEY": "root", "ROOT_SECRET_KEY": "unused"},
            user=999, group=999, cwd=accounts, stdout=subprocess.DEVNULL, start_new_session=True)
        pod.wait_for("the first gateway listens", lambda: pod.listens(7070))

    def contents(self):
        s3 = self.client()
        listed = s3.list_objects_v2(Bucket="uploads")["Contents"]
        out = {"cors": s3.get_bucket_cors(Bucket="uploads")["CORSRules"]}
        for item in listed:
            stored = s3.get_object(Bucket="uploads", Key=item["Key"], ChecksumMode="ENABLED")
            out[item["Key"]] = [item["Size"], item["ETag"], hashlib.sha256(stored["Body"].read()).hexdigest(),
                                s3.get_object_tagging(Bucket="uploads", Key=item["Key"])["TagSet"],
                                *map(stored.get, ("ETag", "LastModified", "ContentType", "CacheControl", "Metadata", "ChecksumCRC32"))]
        return out

    def test_its_volume_opens_whole(self):
        self.start_first_gateway()
        s3 = self.client()
        s3.put_bucket_cors(Bucket="uploads", CORSConfiguration={"CORSRules": [{"AllowedMethods": ["GET"], "AllowedOrigins": ["*"]}]})
        s3.put_object(Bucket="uploads", Key="pictures/größe 1+1.png", Body=b"picture", ContentType="image/png", Metadata={"owner": "7"},
                      CacheControl="max-age=60", Tagging="kind=avatar")
        s3.put_object(Bucket="uploads", Key="folder/")
        s3.put_object(Bucket="uploads", Key="empty")
        s3.upload_fileobj(io.BytesIO(os.urandom(9 << 20)), "uploads", "parts")
        post = self.client(PUBLIC).generate_presigned_post("uploads", "posted")
        self.assertEqual(browse("POST", post["url"], *form(post["fields"], "form"))[0], 204)
        upload, first = {"Bucket": "uploads", "Key": "resumed"}, os.urandom(5 << 20)
        upload["UploadId"] = s3.create_multipart_upload(**upload)["UploadId"]
        tags = [s3.upload_part(**upload, PartNumber=1, Body=first)["ETag"]]
        before = self.contents()
        self.assertEqual(len(before), 6)
        self.kill()

        self.start()
        self.assertEqual(self.contents(), before)
        self.assertRefused("AccessDenied", s3.delete_bucket_policy, Bucket="uploads")
        tags.append(s3.upload_part(**upload, PartNumber=2, Body=b"last")["ETag"])
        parts = [{"PartNumber": number, "ETag": tag} for number, tag in enumerate(tags, 1)]
        s3.complete_multipart_upload(**upload, MultipartUpload={"Parts": parts})
        self.assertTrue(self.read("resumed") == first + b"last")
        s3.put_object(Bucket="uploads", Key="posted", Body=b"replaced")
        self.assertEqual(self.read("posted"), b"replaced")


class Kills(GatewayTest):
    def test_no_acknowledged_upload_is_lost(self):
        self.start()
        ledger = os.path.join(self.folder, "ledger")
        open(ledger, "w").close()

        def more_uploads():
            before = os.path.getsize(ledger)
            pod.wait_for("uploads are acknowledged", lambda: os.path.getsize(ledger) > before + 500)

        with subprocess.Popen([sys.executable, HERE + "/../../e2e/support/uploads.py", pod.ADDRESS, ledger],
                              stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as writers:
            try:
                with writers.stdin:
                    json.dump(self.binding, writers.stdin)
                for _ in range(5):
                    more_uploads()
                    self.kill()
                    self.start()
                more_uploads()
            finally:
                open(ledger + ".stop", "w").close()
            result = json.load(writers.stdout)
        print("five kills:", {name: result[name] for name in ("acknowledged", "lost", "failed", "damaged")})
        self.assertGreater(result["failed"], 0)
        self.assertEqual((result["lost"], result["damaged"], result["unsignedStatus"]), (0, 0, 403))


class LargeUpload(GatewayTest):
    def test_boto3_uploads_200_mb_in_parts(self):
        self.start()
        content = os.urandom(LARGE_BYTES)
        began = time.monotonic()
        self.client().upload_fileobj(io.BytesIO(content), "uploads", "large")
        print(f"boto3: 200 MiB in {time.monotonic() - began:.1f} s")
        self.assertRegex(self.client().head_object(Bucket="uploads", Key="large")["ETag"], '-25"$')
        back = io.BytesIO()
        self.client().download_fileobj("uploads", "large", back)
        self.assertTrue(back.getvalue() == content)

    def test_a_paused_download_holds_little_memory(self):
        self.start()
        self.client().put_object(Bucket="uploads", Key="video", Body=bytes(30 << 20))
        request = f"GET {self.link('get_object', 'video').removeprefix(PUBLIC)} HTTP/1.1\r\nHost: shop.example\r\n\r\n"
        for _ in range(10):
            player = self.enterContext(socket.create_connection(("127.0.0.1", 7070), timeout=30))
            player.sendall(request.encode())
            self.assertEqual(len(self.enterContext(player.makefile("rb")).read(2 << 20)), 2 << 20)
        # All but the players' own sockets. A download holds 1 to 1.5 MiB, and over 3 MiB without the relay.
        sockets = subprocess.check_output(["ss", "-Htn", "state", "established", "dport != :7070"], text=True).splitlines()
        self.assertLess(sum(int(size) for line in sockets for size in line.split()[:2]), 25 << 20, sockets)


class Django(GatewayTest):
    def storage(self, endpoint):
        from storages.backends.s3 import S3Storage
        return S3Storage(endpoint_url=endpoint, bucket_name=self.binding["name"], region_name=self.binding["region"],
                         access_key=self.binding["access-key-id"], secret_key=self.binding["secret-access-key"])

    def test_django_storages(self):
        from django.conf import settings
        from django.core.files.base import ContentFile
        settings.configure()
        self.start()
        storage = self.storage("http://" + pod.ADDRESS)
        name = storage.save("avatars/a b.png", ContentFile(b"picture"))
        self.assertEqual((storage.size(name), storage.listdir("avatars")), (7, ([], ["a b.png"])))
        self.assertEqual(browse("GET", self.storage(PUBLIC).url(name)), (200, b"picture"))
        storage.delete(name)
        self.assertFalse(storage.exists(name))
        content = os.urandom(LARGE_BYTES)
        with storage.open(storage.save("large", ContentFile(content))) as stored:
            self.assertTrue(stored.read() == content)


class JavaScript(GatewayTest):
    def test_the_aws_sdk(self):
        self.start()
        given = json.dumps({**self.binding, "endpoint": "http://" + pod.ADDRESS, "public": PUBLIC, "largeBytes": LARGE_BYTES})
        result = json.loads(subprocess.check_output(["node", HERE + "/sdk.cjs"], input=given, text=True))
        self.assertEqual((result["text"], result["streamed"]), ("small", "streamed"))
        self.assertEqual(browse("GET", result["getLink"]), (200, b"small"))
        self.assertEqual(browse("PUT", result["putLink"], b"by link")[0], 200)
        self.assertEqual(self.read("direct"), b"by link")
        self.assertEqual(hashlib.sha256(self.read("large")).hexdigest(), result["largeHash"])
        self.assertRegex(self.client().head_object(Bucket="uploads", Key="large")["ETag"], '-40"$')


if __name__ == "__main__":
    unittest.main()
