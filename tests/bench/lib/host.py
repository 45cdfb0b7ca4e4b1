"""What is done outside of the cluster: building the operator and the proxy, raising and removing the cluster."""
import json
import os
import platform
import re
import signal
import subprocess
import sys
import threading

from operators import die_with_parent
from say import Failed, say, step

HERE = os.path.dirname(os.path.realpath(__file__))
TREE = os.path.realpath(os.path.join(HERE, "../../.."))
BUILD = os.path.join(TREE, "build/bench")
CLUSTER = os.path.join(TREE, "tests/cluster/cluster")
DEFINITION = os.path.join(TREE, "crds/scalableapps.yaml")
GO = os.path.join(HERE, "go")
BINARIES = {"operator": f"{BUILD}/operator/scalableapp-operator", "proxy": f"{BUILD}/proxy"}


def command(what, *words, log, **more):
    """Runs it with its output in `log`; the end of that is what a failure says."""
    with step(what), open(log, "ab") as out:
        code = subprocess.run(words, stdout=out, stderr=out, stdin=subprocess.DEVNULL, preexec_fn=die_with_parent, check=False, **more).returncode
    if code != 0:
        with open(log, encoding="utf-8", errors="replace") as text:
            tail = "".join(text.readlines()[-20:])
        raise Failed(f"{what}: exit code {code}\n{tail}")


def go(what, *words, log):
    command(what, GO, os.path.join(TREE, "tests/bench/proxy"), *words, log=log)


def build(folder):
    log = os.path.join(folder, "build.log")
    command("build: configuring the operator's release build", "cmake", "--preset", "release", "-B", BUILD, "-S", TREE, log=log, cwd=TREE)
    command("build: the operator", "ninja", "-C", BUILD, "scalableapp-operator", log=log)
    go("build: the proxy", "build", "-o", BINARIES["proxy"], ".", log=log)


def need_binaries(scenes):
    for path in BINARIES.values() if {"calls", "faults"} & set(scenes) else [BINARIES["operator"]]:
        if not os.path.exists(path):
            raise Failed(f"{path} is not built: leave --no-build away")


def check(folder):
    """Runs the benchmark's own tests."""
    log = os.path.join(folder, "check.log")
    command("check: the benchmark's own judgement", sys.executable, "-B", "-m", "unittest", "discover", "-s", HERE, log=log)
    go("check: go vet", "vet", "./...", log=log)
    go("check: the proxy", "test", "./...", log=log)


def sizes(figures, folder):
    """MiB of the binary, and of an image that holds it and what it loads."""
    binary, image = BINARIES["operator"], os.path.join(folder, "operator.tar")
    command("size: the image", sys.executable, os.path.join(TREE, "tests/cluster/image"), "--strip", "--name", "operator:1",
            "--entrypoint", "/usr/bin/scalableapp-operator", "--out", image, binary, log=os.path.join(folder, "image.log"))
    figures.add("size", "binary", "MiB", os.path.getsize(binary) / 2**20)
    figures.add("size", "image with what it loads", "MiB", os.path.getsize(image) / 2**20)
    os.remove(image)


def definition_waits():
    """Arguments of kubectl. --for=condition fails at once while the conditions are still null, so the names come first."""
    return [["wait", f"--for={what}", "crd/scalableapps.scalableapp.dev", "--timeout=30s"]
            for what in ("jsonpath={.status.acceptedNames.kind}=ScalableApp", "condition=Established")]


class Raised:
    """The local cluster, from here to the end of the block."""

    def __init__(self, folder, nodes=None):
        self._log = os.path.join(folder, "cluster.log")
        self._size = ["--nodes", str(nodes)] if nodes else []

    def __enter__(self):
        if subprocess.run([CLUSTER, "status"], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, check=False).returncode == 0:
            raise Failed("a cluster is up that this command did not raise: tests/cluster/cluster down")
        try:
            command("cluster: up, simulated nodes", CLUSTER, "up", "--profile", "scale", *self._size, log=self._log)
            command("cluster: the definition", CLUSTER, "kubectl", "apply", "--server-side", "-f", DEFINITION, log=self._log)
            for words in definition_waits():
                command("cluster: waiting for the definition", CLUSTER, "kubectl", *words, log=self._log)
        except BaseException:
            self.__exit__()
            raise

    def __exit__(self, *_):
        # Not to be interrupted: what was begun is taken back.
        before = {number: signal.signal(number, signal.SIG_IGN) for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)}
        try:
            command("cluster: down", CLUSTER, "down", log=self._log)
        finally:
            for number, handler in before.items():
                signal.signal(number, handler)


def inside(steps, options, figures, folder):
    """Runs scenes in the cluster's network, or in that of a bare API server; what they measured before a failure is kept."""
    order, answer = os.path.join(folder, "order.json"), os.path.join(folder, "answer.json")
    with open(order, "w", encoding="utf-8") as out:
        json.dump({"folder": folder, "options": options, "steps": steps, "answer": answer}, out)
    enter = [CLUSTER, "exec", "--"]
    if steps[0].get("bare"):
        enter = [os.path.join(TREE, "tests/cluster/api-server"), subprocess.check_output([CLUSTER, "version"], text=True).strip()]
    child = subprocess.Popen([*enter, sys.executable, "-B", os.path.join(HERE, "inside.py"), order],
                             stdin=subprocess.DEVNULL, preexec_fn=die_with_parent, start_new_session=True)
    try:
        code = child.wait()
    finally:
        if child.poll() is None:
            os.killpg(child.pid, signal.SIGTERM)  # a bare API server is no child of ours
            child.wait()
        if os.path.exists(answer):
            with open(answer, encoding="utf-8") as stored:
                figures.merge(json.load(stored))
            os.remove(answer)
    if code != 0:
        raise Failed(f"the measurement ended early; logs are in {folder}")


def describe():
    """Date, machine and versions, for the record."""
    def first(words):
        return subprocess.run(words, capture_output=True, text=True, check=False, cwd=TREE).stdout.strip()

    with open("/proc/cpuinfo", encoding="utf-8") as info:
        model = re.search(r"model name\s*: (.*)", info.read())
    kubernetes = first(["tests/cluster/cluster", "version"])
    return {"date": first(["date", "-u", "+%Y-%m-%d %H:%M UTC"]), "commit": first(["git", "rev-parse", "--short", "HEAD"]),
            "machine": f"{os.cpu_count()} × {model[1] if model else platform.machine()}, Linux {platform.release()}",
            "kubernetes": kubernetes, "compiler": first(["g++", "-dumpfullversion"]), "load": os.getloadavg()[0]}


def on_signals():
    """A signal ends the main thread as an exception, so that everything begun is taken back."""
    def leave(number, _):
        raise Failed(f"ended by {signal.Signals(number).name}; what was begun is taken back")

    assert threading.current_thread() is threading.main_thread()
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, leave)


def summary(lines):
    missed = [line for line in lines if line["verdict"].startswith("MISSED")]
    for line in missed:
        say(f"not reached: {line['scene']}: {line['row']} {line['verdict']}")
    return missed
