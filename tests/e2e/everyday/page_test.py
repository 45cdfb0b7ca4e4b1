"""page_test.py PLUGIN SHOP MIGRATE MIGRATION_FILE: runs every command of docs/everyday.md, in order, on the local cluster."""
import base64
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
PLUGIN, SHOP, MIGRATE, MIGRATION_FILE = map(Path, sys.argv[1:])
CLUSTER = os.environ.get("CLUSTER")
NAMESPACE = "e2e-everyday"
MIGRATIONS = {1: "CREATE TABLE IF NOT EXISTS notes (id int)",
              2: "ALTER TABLE notes ADD IF NOT EXISTS body text",
              3: "ALTER TABLE products DROP cents"}
SECTIONS = [(text.split("\n")[0], "".join(re.findall(r"```sh\n(.*?)```", text, re.DOTALL)).splitlines())
            for text in (ROOT / "docs/everyday.md").read_text().replace("REGISTRY", "everyday").split("\n## ")[1:]]


def shell(line, code=0):
    print("$", line, flush=True)
    script = f"KUBECONFIG=$PWD/kubeconfig PATH={PLUGIN.parent}:$PATH; {line}"
    done = subprocess.run([CLUSTER, "exec", "--", "bash", "-o", "pipefail", "-c", script],
                          stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=400)
    print(done.stdout, flush=True)
    assert done.returncode == code, f"exit code {done.returncode}"
    return done.stdout


def follow(title, code=0):
    """Returns the output of each command of the next section."""
    found, lines = SECTIONS.pop(0)
    assert found == title, found
    return [shell(line, code) for line in lines]


def web_pods():
    """The image of each ready web pod that is not being deleted."""
    rows = shell("kubectl get pods -l scalableapp.dev/tier=web --no-headers -o 'custom-columns=A:.metadata.name,"
                 "B:.spec.containers[0].image,C:.status.containerStatuses[0].ready,D:.metadata.deletionTimestamp'")
    return dict(re.findall(r"(\S+) +(\S+) +true +<none>", rows))


def expect_serving(release):
    assert set(web_pods().values()) == {f"everyday/shop:{release}"}
    assert "cents" in shell(f"kubectl get --raw /api/v1/namespaces/{NAMESPACE}/services/shop:80/proxy/products")


def secret_key():
    return base64.b64decode(shell("kubectl get secret shop-keys -o 'jsonpath={.data.SECRET_KEY}'")).decode()


def load_images():
    for release, sql in MIGRATIONS.items():
        MIGRATION_FILE.write_text(sql)
        subprocess.run([ROOT / "tests/cluster/image", "--strip", "--name", f"everyday/shop:{release}", "--entrypoint", "/usr/bin/shop",
                        "--copy", MIGRATION_FILE, "--out", "image.tar", SHOP, MIGRATE], check=True)
        subprocess.run([CLUSTER, "load-image", "image.tar"], check=True)


def follow_the_page():
    follow("Write the manifest")
    shell("sed -i 's/# libpqTimeouts/libpqTimeouts/' shop.yaml")
    _, second, _ = follow("Deploy")
    assert "migration applied" in second and "change Deployment" in second and "= keep" not in second
    expect_serving(2)

    old_pods, old_key = web_pods(), secret_key()
    changed, variables = follow("Change a secret")
    key = secret_key()
    assert key != old_key and len(key) == 48 and key not in changed + variables
    assert "SECRET_KEY" in variables and "DATABASE_URL" in variables
    assert not old_pods.keys() & web_pods().keys()
    expect_serving(2)

    ran, products = follow("Run a command")
    assert MIGRATIONS[2] in ran and "TCP_USER_TIMEOUT 15000" in ran and " 4\n" in products
    refusal, = follow("When a migration is refused", code=1)
    assert "the running release would fail" in refusal and "cents" in refusal
    expect_serving(2)

    lines, _ = follow("Read the logs")
    assert lines and all("ERROR" in line for line in lines.splitlines())
    follow("Roll back")
    assert shell("kubectl get scalableapp shop -o 'jsonpath={.spec.web.image}'") == "everyday/shop:2"
    expect_serving(2)
    assert follow("Restore")[-1] == products
    assert not SECTIONS


if not CLUSTER:
    print("SKIP: it loads images into the local cluster")
    sys.exit(77)
with tempfile.TemporaryDirectory() as folder:
    os.chdir(folder)
    load_images()
    shutil.copy(subprocess.check_output([CLUSTER, "kubeconfig"], text=True).strip(), "kubeconfig")
    shell(f"kubectl create namespace {NAMESPACE} && kubectl config set-context --current --namespace {NAMESPACE}")
    try:
        follow_the_page()
    finally:
        subprocess.run([ROOT / "tests/e2e/support/remove-namespace", NAMESPACE], check=True)
