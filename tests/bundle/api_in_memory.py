"""The API server in memory, as Patroni's store."""
import json
import os
import urllib.request
from typing import Any

from lab import Lab, Pod, eventually

# Code for Patroni's process. The API server in memory has no strategic merge patch, which for these fields is the same as a merge
# patch. It also wants `watch=true` in lower case, and sends the events without chunks.
ADAPT_CLIENT = """
import urllib3
request = urllib3.PoolManager.request
urllib3.PoolManager.request = lambda pool, *words, headers=None, fields=None, **options: request(
    pool, *words, headers=headers and {key: value.replace("strategic-", "") for key, value in headers.items()},
    fields=fields and {key: str(value).replace("True", "true") for key, value in fields.items()}, **options)
urllib3.HTTPResponse.read_chunked = lambda response, **_: iter(response._fp.readline, b"")
"""


class ApiLab(Lab):
    def setUp(self) -> None:
        super().setUp()
        folder = Pod(self, "api")
        self.kubeconfig = folder.path("kubeconfig")
        self.start(os.environ["API_SERVER"], "--port-file", folder.path("port"), "--kubeconfig-file", self.kubeconfig)
        self.url = f"http://127.0.0.1:{eventually('it listens', lambda: folder.read('port').strip())}/api/v1/namespaces"
        self.context = json.loads(folder.read("kubeconfig"))["current-context"]
        os.chmod(self.kubeconfig, 0o644)

    def call(self, path: str, body: Any = None, method: str | None = None, namespace: str = "default") -> Any:
        url = f"{self.url}/{namespace}/{path}" if path else self.url
        kind = "application/merge-patch+json" if method == "PATCH" else "application/json"
        request = urllib.request.Request(url, body and json.dumps(body).encode(), {"Content-Type": kind}, method=method)
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=10) as answer:
            return json.load(answer)

    def add_pod(self, name: str, label: str = "cluster-name", scope: str = "pg-rw", namespace: str = "default") -> None:
        self.call("pods", {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name, "labels": {label: scope}},
                           "spec": {"containers": [{"name": "postgres", "image": "postgres"}]}}, namespace=namespace)
