"""Runs the bucket's container as it is planned: its command, user and mounts, in the read-only files of its image."""
import json
import os
import shutil
import signal
import socket
import subprocess
import tempfile
import time
import unittest
import urllib.request

ADDRESS = "127.0.0.1:7070"
PASSWORD = "derived0for0this0test0only0abcde"


def run(*command):
    subprocess.run(command, check=True)


def wait_for(what, check, seconds=60):
    end = time.monotonic() + seconds
    while not check():
        assert time.monotonic() < end, f"timed out: {what}"
        time.sleep(0.05)


def listens(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


class PodTest(unittest.TestCase):
    spec = {"web": {"image": "shop:1"}}

    def setUp(self):
        run("ip", "link", "set", "lo", "up")
        self.folder = tempfile.mkdtemp()
        self.addCleanup(shutil.rmtree, self.folder)
        self.volume = self.made("volume")
        os.chown(self.volume, 999, 999)
        self.process = None
        self.log = os.path.join(self.folder, "log")

    def made(self, *names):
        path = os.path.join(self.folder, *names)
        os.makedirs(path, exist_ok=True)
        return path

    def mount(self, *arguments):
        run("mount", *arguments)
        self.addCleanup(run, "umount", "--lazy", arguments[-1])

    def start(self, port=7070, **bucket):
        spec = json.dumps({**self.spec, "bucket": bucket})
        planned = json.loads(subprocess.check_output([os.environ["PLANNED"], spec], text=True).replace("${password:bucket}", PASSWORD))
        self.binding = planned["secrets"][planned["binding"]]
        self.backend = planned["backend"]
        container, user = planned["pod"]["containers"][0], planned["pod"]["securityContext"]
        root = self.root_of(planned)
        with open(self.log, "a") as log:
            self.process = subprocess.Popen(
                [shutil.which("chroot"), f"--userspec={user['runAsUser']}:{user['runAsGroup']}", root, *container["command"]],
                env={one["name"]: one["value"] for one in container.get("env", ())}, stdout=log, stderr=log, start_new_session=True)
        self.addCleanup(self.kill)
        wait_for("the pod listens", lambda: listens(port) or self.process.poll() is not None)
        self.assertIsNone(self.process.poll(), self.output())

    def root_of(self, planned):
        mounts = planned["pod"]["containers"][0]["volumeMounts"]
        for path in ["/proc", "/dev", *(mount["mountPath"] for mount in mounts)]:
            self.made("mount-points" + path)
        root = tempfile.mkdtemp(dir=self.folder)
        layers = [self.made("mount-points"), *reversed(os.environ["LAYERS"].splitlines())]
        self.mount("-t", "overlay", "overlay", "-o", "ro,lowerdir=" + ":".join(layers), root)
        run("mount", "-t", "proc", "proc", root + "/proc")
        run("mount", "--bind", "/dev", root + "/dev")
        volumes = {volume["name"]: volume for volume in planned["pod"]["volumes"]}
        for mount in mounts:
            target = root + mount["mountPath"]
            if mount["name"] == "data":
                run("mount", "--bind", self.volume, target)
                continue
            run("mount", "-t", "tmpfs", "tmpfs", target)
            secret = volumes[mount["name"]].get("secret")
            for key, value in planned["secrets"][secret["secretName"]].items() if secret else ():
                with open(os.path.join(target, key), "w") as file:
                    file.write(value)
        return root

    def kill(self):
        if self.process.poll() is None:
            os.killpg(self.process.pid, signal.SIGKILL)
            self.process.wait()
        wait_for("its port is free", lambda: not listens(7070) and not listens(7071))

    def output(self):
        with open(self.log) as log:
            return log.read()

    @staticmethod
    def status():
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open("http://127.0.0.1:8008/status") as response:
            return json.load(response)
