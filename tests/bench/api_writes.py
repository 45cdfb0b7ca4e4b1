#!/usr/bin/env python3
"""Counts what running applications write to the API server, by kind and tier.

    tests/bench/api_writes.py NAMESPACE... [--seconds 180] [--kubectl "tests/cluster/cluster kubectl"]

It only watches, so run it once at rest and once under load. A write counts with the object's size as etcd stores it: protobuf for
built-in kinds, and JSON for the others. The time should cover several of the members' one-minute intervals.
"""
import argparse
import collections
import concurrent.futures
import http.client
import json
import os
import shlex
import socket
import subprocess
import sys
import tempfile
import time
from typing import Any

KINDS = {"/api/v1": ("pods", "endpoints", "services", "configmaps", "persistentvolumeclaims", "events"),
         "/apis/apps/v1": ("deployments", "replicasets", "statefulsets", "controllerrevisions"),
         "/apis/batch/v1": ("jobs", "cronjobs"),
         "/apis/autoscaling/v2": ("horizontalpodautoscalers",),
         "/apis/policy/v1": ("poddisruptionbudgets",),
         "/apis/discovery.k8s.io/v1": ("endpointslices",),
         "/apis/coordination.k8s.io/v1": ("leases",),
         "/apis/scalableapp.dev/v1alpha1": ("scalableapps",)}


def fetch(proxy: str, path: str, accept: str = "application/json") -> bytes | None:
    """None: there is no such object."""
    connection = http.client.HTTPConnection("localhost")
    connection.sock = socket.socket(socket.AF_UNIX)
    connection.sock.connect(proxy)
    connection.request("GET", path, headers={"Accept": accept})
    with connection.getresponse() as answer:
        if answer.status not in (200, 404):
            sys.exit(f"api_writes: the API server answers {answer.status} to {path}")
        return answer.read() if answer.status == 200 else None


def writes_to(proxy: str, path: str, seconds: int) -> list[tuple[str, int]]:
    """The tier and the bytes of each write."""
    listed = fetch(proxy, path + "?limit=1") or sys.exit(f"api_writes: the API server has no {path}")
    lines = fetch(proxy, f"{path}?watch=1&resourceVersion={json.loads(listed)['metadata']['resourceVersion']}&timeoutSeconds={seconds}")
    sizes: dict[str, int] = {}
    found = []
    for line in (lines or b"").splitlines():
        event = json.loads(line)
        if event["type"] == "ERROR":
            sys.exit(f"api_writes: the watch of {path} failed: {event['object'].get('message')}")
        meta: dict[str, Any] = event["object"]["metadata"]
        if meta["name"] not in sizes:
            stored = fetch(proxy, f"{path}/{meta['name']}", "application/vnd.kubernetes.protobuf,application/json")
            sizes[meta["name"]] = len(stored or line)
        found.append((meta.get("labels", {}).get("scalableapp.dev/tier", "-"), sizes[meta["name"]]))
    return found


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("namespaces", nargs="+", metavar="NAMESPACE")
    parser.add_argument("--seconds", type=int, default=180)
    parser.add_argument("--kubectl", default=os.environ.get("KUBECTL", "kubectl"))
    options = parser.parse_args()
    paths = [f"{group}/namespaces/{space}/{plural}" for space in options.namespaces for group in KINDS for plural in KINDS[group]]
    with tempfile.TemporaryDirectory() as folder:
        address = os.path.join(folder, "api")
        with subprocess.Popen([*shlex.split(options.kubectl), "proxy", "-u", address], stdout=subprocess.DEVNULL) as proxy:
            try:
                while not os.path.exists(address):
                    if proxy.poll() is not None:
                        sys.exit("api_writes: kubectl proxy has ended")
                    time.sleep(0.1)
                for space in options.namespaces:
                    fetch(address, "/api/v1/namespaces/" + space) or sys.exit(f"api_writes: there is no namespace {space}")
                with concurrent.futures.ThreadPoolExecutor(len(paths)) as pool:
                    results = list(pool.map(lambda path: writes_to(address, path, options.seconds), paths))
            finally:
                proxy.terminate()
    rows: dict[tuple[str, str, str], list[int]] = collections.defaultdict(list)
    for path, writes in zip(paths, results):
        for tier, size in writes:
            rows[path.split("/")[-2], tier, path.split("/")[-1]].append(size)
    print("| namespace | tier | kind | writes a second | kB a second |\n|---|---|---|---|---|")
    for names, sizes in [*sorted(rows.items()), (("all", "", ""), [size for sizes in rows.values() for size in sizes])]:
        print("", *names, f"{len(sizes) / options.seconds:.2f}", f"{sum(sizes) / options.seconds / 1000:.1f}", "", sep=" | ")


if __name__ == "__main__":
    main()
