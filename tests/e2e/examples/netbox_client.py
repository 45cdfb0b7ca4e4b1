"""What NetBox's users do, through its REST API. Standard input has the password of the user `admin`.

    netbox_client.py ADDRESS HOST use VERSION     uploads a picture, opens all pictures' links, and runs a script in a worker
    netbox_client.py ADDRESS HOST visit STOP      reads and writes until the file STOP exists, and prints the counts as JSON

Every request goes to ADDRESS, with HOST as its Host header, and is sent only once. `visit` creates STOP.ready after its first requests.
"""
import base64
import dataclasses
import http.client
import json
import sys
import time
import uuid
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any, Callable
from urllib.parse import urlsplit

PICTURE = base64.b64decode("iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAAAAAA6fptVAAAACklEQVR4nGNgAAAAAgABSK+kcQAAAABJRU5ErkJggg==")
SCRIPT = b"""
from dcim.models import Site
from extras.scripts import Script, StringVar


class AddSite(Script):
    slug = StringVar()

    def run(self, data, commit):
        Site.objects.create(name=data["slug"], slug=data["slug"])
"""
MANUFACTURERS = "/api/dcim/manufacturers/"


class Failed(Exception):
    pass


def expect(condition: bool, problem: str) -> None:
    if not condition:
        raise Failed(problem)


def new_names() -> dict[str, str]:
    name = "n" + uuid.uuid4().hex
    return {"name": name, "slug": name}


class NetBox:
    def __init__(self, address: str, host: str, password: str) -> None:
        self.address = address
        self.host = host
        self.login: dict[str, str] = {}
        token = self.post("/api/users/tokens/provision/", {"username": "admin", "password": password})
        self.login = {"Authorization": f"Bearer nbt_{token['key']}.{token['token']}"}

    def send(self, method: str, path: str, headers: dict[str, str], body: bytes | None = None) -> tuple[int, bytes]:
        connection = http.client.HTTPConnection(self.address, timeout=60)
        try:
            connection.request(method, path, body, {"Host": self.host, **headers})
            response = connection.getresponse()
            return response.status, response.read()
        except (OSError, http.client.HTTPException) as error:
            raise Failed(f"{method} {path}: {error!r}") from error
        finally:
            connection.close()

    def call(self, method: str, path: str, body: bytes | None = None, content_type: str = "application/json") -> Any:
        status, answer = self.send(method, path, {**self.login, "Content-Type": content_type}, body)
        expect(status in (200, 201), f"{method} {path}: {status} {answer[:200]!r}")
        return json.loads(answer)

    def get(self, path: str) -> Any:
        return self.call("GET", path)

    def post(self, path: str, value: object) -> Any:
        return self.call("POST", path, json.dumps(value).encode())

    def upload(self, path: str, field: str, filename: str, content: bytes, **fields: object) -> Any:
        boundary = uuid.uuid4().hex
        parts = [(f'name="{name}"', str(value).encode()) for name, value in fields.items()]
        parts.append((f'name="{field}"; filename="{filename}"', content))
        body = b"".join(f"--{boundary}\r\nContent-Disposition: form-data; {head}\r\n\r\n".encode() + data + b"\r\n" for head, data in parts)
        return self.call("POST", path, body + f"--{boundary}--\r\n".encode(), f"multipart/form-data; boundary={boundary}")


def upload_and_open_pictures(netbox: NetBox) -> int:
    site = netbox.post("/api/dcim/sites/", new_names())
    netbox.upload("/api/extras/image-attachments/", "image", "rack.png", PICTURE, object_type="dcim.site", object_id=site["id"])
    pictures = netbox.get("/api/extras/image-attachments/")["results"]
    for picture in pictures:
        link = urlsplit(picture["image"])
        expect(link.netloc == netbox.host, f"the link names {link.netloc}, which is not the public host")
        status, content = netbox.send("GET", f"{link.path}?{link.query}", {})
        expect((status, content) == (200, PICTURE), f"the signed link to {link.path}: {status} {content[:200]!r}")
        status, _ = netbox.send("GET", link.path, {})
        expect(status == 403, f"{link.path} without its signature: {status}")
    return len(pictures)


def run_script(netbox: NetBox) -> None:
    """The worker reads the script from the bucket, gets the job from Redis, and writes to the database."""
    name = new_names()["slug"]
    netbox.upload("/api/extras/scripts/upload/", "file", f"{name}.py", SCRIPT)
    # A worker's pod is ready before the worker has registered itself.
    deadline = time.monotonic() + 120
    while netbox.get("/api/status/")["rq-workers-running"] == 0:
        expect(time.monotonic() < deadline, "no worker has registered")
        time.sleep(1)
    job = netbox.post(f"/api/extras/scripts/{name}.AddSite/", {"data": {"slug": name}, "commit": True})["result"]
    while job["status"]["value"] in ("pending", "running") and time.monotonic() < deadline:
        time.sleep(0.5)
        job = netbox.get(f"/api/core/jobs/{job['id']}/")
    expect(job["status"]["value"] == "completed", f"the job did not complete: {job}")
    expect(netbox.get(f"/api/dcim/sites/?slug={name}")["count"] == 1, "the job created no site")


def use(netbox: NetBox, version: str) -> dict[str, object]:
    running = netbox.get("/api/status/")["netbox-version"]
    expect(running == version, f"NetBox is {running}, not {version}")
    for path in ("/login/", "/static/netbox.css"):
        status, _ = netbox.send("GET", path, {})
        expect(status == 200, f"{path}: {status}")
    pictures = upload_and_open_pictures(netbox)
    run_script(netbox)
    return {"pictures": pictures}


@dataclasses.dataclass
class Visitor:
    request: Callable[[], object]
    pause: float
    sent: int = 0
    errors: list[str] = dataclasses.field(default_factory=list)

    def once(self) -> bool:
        self.sent += 1
        try:
            self.request()
            return True
        except Failed as error:
            self.errors.append(f"{time.strftime('%T')} {error}")
            return False

    def until(self, stop: Path) -> None:
        while not stop.exists():
            self.once()
            time.sleep(self.pause)


def visit(netbox: NetBox, stop: Path) -> dict[str, object]:
    acknowledged: list[str] = []
    reader = Visitor(lambda: netbox.get(MANUFACTURERS + "?limit=3"), 0.2)
    # Each write also starts a job that updates the search index, and one worker has to keep up.
    writer = Visitor(lambda: acknowledged.append(netbox.post(MANUFACTURERS, new_names())["slug"]), 2)
    reader.once()
    writer.once()
    Path(f"{stop}.ready").touch()
    with ThreadPoolExecutor() as pool:
        for running in [pool.submit(visitor.until, stop) for visitor in (reader, writer)]:
            running.result()

    deadline = time.monotonic() + 60
    while not writer.once():
        expect(time.monotonic() < deadline, f"writes still fail: {writer.errors[-1]}")
        time.sleep(writer.pause)
    # By name, because a new primary can give the ID of a lost row to another one.
    stored: set[str] = set()
    while page := netbox.get(f"{MANUFACTURERS}?fields=slug&limit=1000&offset={len(stored)}")["results"]:
        stored.update(row["slug"] for row in page)
    errors = sorted(reader.errors + writer.errors)
    return {"sent": reader.sent + writer.sent, "failed": len(errors), "firstAndLastError": errors[:1] + errors[-1:],
            "acknowledged": len(acknowledged), "lost": len(set(acknowledged) - stored)}


def main() -> None:
    address, host, verb, argument = sys.argv[1:]
    try:
        netbox = NetBox(address, host, sys.stdin.read().strip())
        print(json.dumps(use(netbox, argument) if verb == "use" else visit(netbox, Path(argument))))
    except Failed as error:
        sys.exit(str(error))


if __name__ == "__main__":
    main()
