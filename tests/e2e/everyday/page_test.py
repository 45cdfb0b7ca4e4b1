"""page_test.py PLUGIN SHOP MIGRATE MIGRATION_FILE: runs every command of docs/everyday.md, in order, on the local cluster.

They run with the role `edit`, and the commands that only read also with `view`.
"""
import base64
import re
from pathlib import Path

from terminal import ROOT, add_account, run_in_namespace, shell

NAMESPACE = "e2e-everyday"
MIGRATIONS = {1: "CREATE TABLE IF NOT EXISTS notes (id int)",
              2: "ALTER TABLE notes ADD IF NOT EXISTS body text",
              3: "ALTER TABLE products DROP cents"}
PAGE = (ROOT / "docs/everyday.md").read_text().replace("REGISTRY", "everyday")
SECTIONS = [(text.split("\n")[0], "".join(re.findall(r"```sh\n(.*?)```", text, re.DOTALL)).splitlines())
            for text in PAGE.split("\n## ")[1:]]


def follow(title, code=0):
    """Returns the output of each command of the next section."""
    found, lines = SECTIONS.pop(0)
    assert found == title, found
    return [shell(line, code, account="developer") for line in lines]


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


def read_with_both_roles() -> None:
    shell("sed '/^  database:/,/^  [a-z]/{/^  database:/d;/^    /d}; /libpqTimeouts/d; /migration:/d; "
          "s/^spec:/spec:\\n  deletionPolicy: Delete/' shop.yaml >smaller.yaml")
    for account in ("developer", "viewer"):
        def plugin(words: str) -> str:
            return shell("kubectl scalableapp " + words, account=account)
        removal = plugin("plan -f smaller.yaml --diff")
        assert "deletes PVC data-shop-pg-0" in removal and "unknown Role shop-pg: it is removed if it exists" in removal
        same = plugin("plan -f shop.yaml --diff")
        assert "unknown Role shop-pg: not compared" in same and "make Role" not in same
        assert ("has not validated" in same) == (account == "viewer")
        tree = plugin("tree shop")
        assert "shop-pg-0" in tree and "kind Role are not shown" in tree
        assert ("you may not read shop-database, shop-keys" in plugin("status shop")) == (account == "viewer")
        assert ("could not be read" in plugin("env shop")) == (account == "viewer")
        assert "Released" in plugin("release list shop") and "shop-web" in plugin("logs shop") and plugin("check")


def follow_the_page():
    add_account("developer", "clusterrole=edit")
    add_account("viewer", "clusterrole=view")
    Path(".env").write_bytes(b'# Secrets\r\nexport SECRET_KEY="first key"  # keep it\r\nOLD_KEY=unused\r\n')
    stored, _ = follow("Write the manifest")
    assert secret_key() == "first key" and "first key" not in stored
    shell("sed -i 's/# libpqTimeouts/libpqTimeouts/; s/# migration:/migration:/; s,bin/migrate,migrate,' shop.yaml")
    first, second, _ = follow("Deploy")
    assert "runs the migration" in first and "runs the migration" in second and "remove Job" not in second
    assert "migration applied" in second and "change Deployment" in second and "= keep" not in second
    assert second.endswith(f"shop is Ready with everyday/shop:2 at http://shop.{NAMESPACE}.svc (inside the cluster)\n")
    expect_serving(2)

    shell("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=www.example.com -keyout tls.key -out tls.crt")
    follow("A domain with HTTPS")
    follow("Scale")
    domain, = re.findall(r"```yaml\n(.*?)```", PAGE, re.DOTALL)
    manifest = Path("shop.yaml").read_text().replace("  loadBalancer:\n", "  loadBalancer:\n" + domain)
    Path("shop.yaml").write_text(re.sub("autoscaling: .*", "replicas: 3", manifest))
    assert shell("kubectl scalableapp deploy -f shop.yaml --image everyday/shop:2", account="developer").endswith(
        " at https://www.example.com\n")
    assert len(web_pods()) == 3
    shell("kubectl scale scalableapp/shop --replicas=1", account="developer")
    read_with_both_roles()

    old_pods, old_key = web_pods(), secret_key()
    changed, _, variables = follow("Change a secret")
    key = secret_key()
    assert key != old_key and len(key) == 48 and key not in changed + variables
    assert "SECRET_KEY" in variables and "DATABASE_URL" in variables and "OLD_KEY" not in variables
    assert not old_pods.keys() & web_pods().keys()
    expect_serving(2)

    ran, products = follow("Run a command")
    assert MIGRATIONS[2] in ran and "TCP_USER_TIMEOUT 15000" in ran and " 4\n" in products
    follow("Download a dump")
    assert "COPY public.products" in Path("shop.sql").read_text()
    refusal, = follow("When a migration is refused", code=1)
    assert refusal.count("the running release would fail") == 1 and "cents" in refusal
    expect_serving(2)

    lines, _ = follow("Read the logs")
    assert lines and all("ERROR" in line for line in lines.splitlines())
    assert "shop is Ready with everyday/shop:2" in follow("Roll back")[-1]
    assert shell("kubectl get scalableapp shop -o 'jsonpath={.spec.web.image}'") == "everyday/shop:2"
    expect_serving(2)
    assert follow("Restore")[-1] == products
    follow("Delete an application")
    assert "shop-restored" not in shell("kubectl get scalableapps,pvc,secrets -o name")
    assert shell("kubectl scalableapp psql shop -- -c 'select count(*) from products'") == products
    assert not SECTIONS


run_in_namespace(NAMESPACE, {f"everyday/shop:{release}": sql for release, sql in MIGRATIONS.items()}, follow_the_page)
