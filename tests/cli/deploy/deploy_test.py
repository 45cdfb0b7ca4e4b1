"""deploy_test.py PLUGIN OPERATOR GROUP [REGEX]: exit 0 means in force, and exit 1 has this attempt's cause.

GROUP is `table` (what changed, against what happens) or `stories`. Each case has its own namespace, and they run side by side.
Run it through tests/cluster/api-server, which provides the API server and kubectl.
"""
import base64
import json
import os
import re
import subprocess
import sys
import tempfile
import time
import traceback
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from typing import Any, Callable

from model_cluster import Json, ModelCluster

PLUGIN, OPERATOR, GROUP = sys.argv[1:4]
CAUSE = "ValueError: the cause"


class Shop:
    """A file with a ConfigMap, a Secret and an application. The worker has its own image, so a new `web.image` leaves its pods."""

    def __init__(self, cluster: ModelCluster, namespace: str) -> None:
        self.cluster, self.namespace = cluster, namespace
        self.transcript = ""
        self.settings = {"MODE": "first"}
        self.keys = {"API_KEY": "hush-first"}
        self.spec: Json = {"envFrom": [{"configMapRef": {"name": "settings"}}, {"secretRef": {"name": "keys"}}],
                           "web": {"image": "shop:1", "replicas": 1},
                           "workers": [{"name": "mail", "image": "mail:1", "health": {"minReadySeconds": 0}}]}
        self.more: list[Json] = []

    def run(self, *words: str, code: int = 0, stdin: str = "") -> str:
        environment = {"PATH": os.environ["PATH"], "KUBECACHEDIR": os.environ["KUBECACHEDIR"], "KUBECONFIG": str(self.cluster.kubeconfig)}
        done = subprocess.run([PLUGIN, *words, *([] if words[:2] == ("deploy", "-f") else ["-n", self.namespace])], input=stdin, text=True,
                              env=environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=200)
        self.transcript += f"$ {' '.join(words)}\n{done.stdout}"
        assert done.returncode == code, f"exit code {done.returncode}"
        assert "--timeout" not in done.stdout
        assert "--show-values" in words or "hush" not in done.stdout
        return done.stdout

    def file(self) -> str:
        def named(kind: str, name: str, **rest: Any) -> Json:
            return {"apiVersion": "v1", "kind": kind, "metadata": {"name": name, "namespace": self.namespace}, **rest}
        documents = [{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": self.namespace}},
                     named("ScalableApp", "shop", apiVersion="scalableapp.dev/v1alpha1", spec=self.spec),
                     named("ConfigMap", "settings", data=self.settings), *self.more]
        return json.dumps({"apiVersion": "v1", "kind": "List",
                           "items": documents + ([named("Secret", "keys", stringData=self.keys)] if self.keys else [])})

    def deploy(self, *flags: str, code: int = 0) -> str:
        return self.run("deploy", "-f", "-", "--timeout", "150", *flags, code=code, stdin=self.file())

    def app(self) -> Json:
        return self.cluster.api.call("GET", "scalableapps", self.namespace, "shop")

    def await_status(self, text: str) -> None:
        deadline = time.monotonic() + 120
        while text not in json.dumps(self.app().get("status")):
            assert time.monotonic() < deadline, f"the status lacks {text}"
            time.sleep(0.3)

    def pods(self, *tiers: str) -> list[Json]:
        return [pod for pod in self.cluster.api.all("pods", self.namespace) if pod["metadata"]["labels"]["scalableapp.dev/tier"] in tiers]

    def running(self, field: str, *tiers: str) -> set[str | None]:
        """What the processes have read at their start. None stands for a pod that does not run."""
        return {self.cluster.controllers.started.get(pod["metadata"]["uid"], {}).get(field) for pod in self.pods(*tiers)}

    def revisions(self) -> list[int]:
        return [int(one["metadata"]["annotations"]["deployment.kubernetes.io/revision"])
                for one in self.cluster.api.all("deployments", self.namespace)]

    def change(self, what: str, word: str) -> Callable[[], bool]:
        """Returns the check that the change is in force."""
        if what == "image":
            self.spec["web"]["image"] = "shop:" + word
            return lambda: self.running("image", "web") == {"shop:" + word}
        if what == "variable":
            self.spec["env"] = [{"name": "API_TOKEN", "value": "hush-" + word}]
            return lambda: self.running("API_TOKEN", "web", "workers") == {"hush-" + word}
        if what == "configmap":
            self.settings["MODE"] = word
            return lambda: self.running("MODE", "web", "workers") == {word}
        if what == "secret":
            self.keys["API_KEY"] = "hush-" + word
            return lambda: self.running("API_KEY", "web", "workers") == {"hush-" + word}
        if what == "migration":
            self.spec["migration"] = {"args": [word], "overrides": {"podTemplatePatch": {"spec": {"containers": [
                {"name": "task", "image": "tools:" + word}]}}}}
            return lambda: any(pod["spec"]["containers"][0]["args"] == [word] and pod["status"]["phase"] == "Succeeded"
                               for pod in self.pods("migration"))
        if what == "tier":
            # The bucket is the data tier whose readiness needs no answer of a server. The chart, not the spec, has its image.
            self.spec["bucket"] = {"resources": {"requests": {"cpu": f"{len(word)}00m"}},
                                   "storage": {"storageClassName": "refused" if word == "refused" else "fast"}}
            self.cluster.controllers.server_images[self.namespace] = "s3:" + word
            return lambda: self.running("image", "bucket") == {"s3:" + word}
        before = self.revisions()
        return lambda: self.revisions() == before


def serves(what: str, shop: Shop) -> None:
    shop.deploy()
    in_force = shop.change(what, "second")
    said = shop.deploy()
    assert in_force()
    assert said.endswith(f"shop is Ready with {shop.spec['web']['image']} at http://shop.{shop.namespace}.svc (inside the cluster)\n")
    assert max(shop.revisions()) <= 2, "pods were restarted twice"
    assert {"configmap": "change ConfigMap settings: sets MODE", "secret": "change Secret keys: sets API_KEY",
            "migration": ": runs the migration\n", "tier": "make StatefulSet"}.get(what, "") in said
    assert "remove Job" not in shop.deploy()


def crashes(what: str, shop: Shop) -> None:
    if what == "tier":
        shop.spec["progressDeadlineSeconds"] = 30  # a server may crash while it recovers, so only the deadline ends the wait
    shop.deploy()
    shop.change(what, "crash")
    said = shop.deploy(code=1)
    assert said.count(CAUSE) == 1 and said.count("exit code 3") == 1
    assert ("no rollback restores" in said) == (what in ("configmap", "secret"))


def cannot_be_pulled(what: str, shop: Shop) -> None:
    shop.deploy()
    shop.change(what, "missing")
    assert shop.deploy(code=1).count("not found") == 1
    shop.change(what, "missing-host")
    assert shop.deploy(code=1).count("the registry cannot be found") == 1


def is_refused(what: str, shop: Shop) -> None:
    shop.deploy()
    unchanged = shop.change("nothing", "")
    shop.change(what, "refused")
    assert shop.deploy(code=1).count("a policy denied the request") == 1
    assert unchanged() and shop.app()["metadata"]["generation"] == 1


def a_secret_is_applied_before_a_refused_application(shop: Shop) -> None:
    shop.deploy()
    shop.change("secret", "second")
    shop.change("image", "refused")
    assert "no rollback restores" in shop.deploy(code=1)


def is_withdrawn(what: str, shop: Shop) -> None:
    shop.spec["web"]["canary"] = {}
    shop.spec["loadBalancer"] = {"algorithm": "RoundRobin"}
    shop.deploy()
    shop.change("image", "second")
    shop.change(what, "second")
    with ThreadPoolExecutor() as beside:
        deploying = beside.submit(shop.deploy, code=1)
        shop.await_status('"step": "Starting"')
        shop.run("release", "abort", "shop")
        said = deploying.result()
    assert said.count("ReleaseWithdrawn") == 1 and "release retry" in said and "before this command" not in said
    assert shop.running("image", "web") == {"shop:1"} and shop.running("API_KEY", "web", "workers") == {"hush-first"}
    assert "unchanged since before this command" in shop.deploy(code=1)


def follows_a_failure(what: str, shop: Shop) -> None:
    shop.spec["progressDeadlineSeconds"] = 30
    shop.deploy()
    shop.change("image" if what == "nothing" else what, "crash")
    shop.deploy(code=1)
    shop.await_status('"Stalled"')
    if what == "nothing":
        assert shop.deploy(code=1).count(CAUSE) == 1
        return
    in_force = shop.change(what, "second")
    assert CAUSE not in shop.deploy()
    assert in_force()


CHANGES = ["image", "variable", "configmap", "secret", "migration", "tier", "nothing"]
# Only what has an image can fail to be pulled. Only a release has a canary, so the other changes come with a new image there.
TABLE = {serves: CHANGES, crashes: CHANGES[:-1], cannot_be_pulled: ["image", "migration", "tier"], is_refused: CHANGES[:-1],
         is_withdrawn: CHANGES[:-2], follows_a_failure: CHANGES}


def a_secret_comes_with_an_image(shop: Shop) -> None:
    shop.change("migration", "first")
    shop.deploy()
    checks = [shop.change(what, "second") for what in ("image", "secret", "configmap")]
    shop.deploy()
    assert all(check() for check in checks)


def a_secret_comes_with_the_return_to_the_serving_image(shop: Shop) -> None:
    shop.deploy()
    shop.deploy("--image", "shop:crash", code=1)
    in_force = shop.change("secret", "second")
    shop.deploy()
    assert in_force()


def another_application_reads_the_secret(shop: Shop) -> None:
    shop.deploy()
    shop.cluster.api.call("POST", "scalableapps", shop.namespace, body={
        "apiVersion": "scalableapp.dev/v1alpha1", "kind": "ScalableApp", "metadata": {"name": "blog"},
        "spec": {"web": {"image": "blog:1", "replicas": 1}, "envFrom": [{"secretRef": {"name": "keys"}}]}})
    assert "blog reads" not in shop.deploy()
    shop.change("secret", "second")
    assert "Secret/keys: blog reads this Secret too" in shop.deploy()


def a_shell_command_has_secrets(shop: Shop) -> None:
    shop.deploy()
    shop.spec["web"]["command"] = ["sh", "-c", "A=1 API_TOKEN=hush run"]
    shop.spec["workers"][0]["command"] = ["sh", "-c", "run --token hush"]
    said = shop.deploy()
    assert "API_TOKEN=(not shown)" in said and "--token (not shown)" in said


def a_variable_is_miswritten(shop: Shop) -> None:
    for env in (["API_TOKEN=hush"], "API_TOKEN=hush", [{"name": "API_TOKEN", "value": 98765432}]):
        shop.spec["env"] = env
        said = shop.deploy(code=1)
        assert "spec.env" in said and "Invalid value: must be" in said and "98765432" not in said
    shop.run("deploy", "-f", "-", code=1, stdin="value: !hush\n")


def restarts_are_turned_off(shop: Shop) -> None:
    shop.spec["web"]["restartOnConfigChange"] = False
    shop.deploy()
    unchanged = shop.change("nothing", "")
    shop.change("secret", "second")
    shop.change("configmap", "second")
    assert shop.deploy().count("shop-web keeps the earlier content of ConfigMap/settings, Secret/keys") == 1
    assert unchanged()


def a_secret_was_applied_by_an_interrupted_deploy(shop: Shop) -> None:
    shop.deploy()
    time.sleep(1.1)  # the times of Kubernetes have whole seconds
    in_force = shop.change("secret", "second")
    shop.cluster.api.call("PATCH", "secrets", shop.namespace, "keys", {"data": {"API_KEY": base64.b64encode(b"hush-second").decode()}})
    shop.deploy()
    assert in_force()


def another_tool_has_changed_a_configmap(shop: Shop) -> None:
    shop.deploy()
    shop.cluster.api.call("PATCH", "configmaps", shop.namespace, "settings", {"data": {"MODE": "second"}})
    shop.run("deploy", "shop", "--image", "shop:1")
    assert shop.running("MODE", "web", "workers") == {"second"}


def a_missing_secret_is_created(shop: Shop) -> None:
    shop.keys = {}
    assert f"secret set shop -n {shop.namespace} --secret keys" in shop.deploy(code=1)
    shop.cluster.api.call("POST", "secrets", shop.namespace, body={"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "keys"},
                                                                   "data": {"A": "MQ=="}})
    assert "not found" not in shop.deploy()


def a_secret_is_set_while_a_migration_has_failed(shop: Shop) -> None:
    shop.deploy()
    shop.keys = {}
    shop.cluster.api.call("POST", "secrets", shop.namespace, body={"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "owner"},
                                                                   "data": {"B": base64.b64encode(b"crash").decode()}})
    shop.spec["migration"] = {"args": ["up"], "env": [{"name": "B", "valueFrom": {"secretKeyRef": {"name": "owner", "key": "B"}}}]}
    shop.change("image", "second")
    shop.deploy(code=1)
    said = shop.run("secret", "set", "shop", "API_KEY", "--secret", "keys", stdin="hush-second")
    assert "not Ready for another reason" in said and "failed to boot" not in said
    assert shop.running("API_KEY", "web", "workers") == {"hush-second"}
    said = shop.run("secret", "set", "shop", "API_KEY", "--secret", "keys", stdin="crash", code=1)
    assert said.count(CAUSE) == 1 and "MigrationFailed" not in said
    shop.run("secret", "set", "shop", "API_KEY", "--secret", "keys", stdin="hush-third")
    shop.run("secret", "set", "shop", "B", "--secret", "owner", stdin="hush")
    said = shop.deploy()
    assert "runs the migration again" in said and CAUSE not in said
    assert shop.running("image", "web") == {"shop:second"}


def an_earlier_migration_is_not_shown_again(shop: Shop) -> None:
    shop.spec["migration"] = {"args": ["up"]}
    shop.deploy()
    assert "all is well" in shop.deploy("--image", "shop:2")
    assert "all is well" not in shop.run("release", "rollback", "shop")
    assert "all is well" not in shop.deploy("--image", "shop:2")


def rolls_back_after_two_failures(shop: Shop) -> None:
    shop.deploy()
    shop.deploy("--image", "shop:crash1", code=1)
    assert f"kubectl scalableapp release rollback shop -n {shop.namespace}" in shop.deploy("--image", "shop:crash2", code=1)
    shop.run("release", "rollback", "shop")
    assert shop.running("image", "web") == {"shop:1"}


def the_next_file_removes_what_a_rollback_restored(shop: Shop) -> None:
    shop.change("variable", "first")
    shop.deploy()
    del shop.spec["env"]
    shop.deploy()
    shop.run("release", "rollback", "shop")
    assert shop.running("API_TOKEN", "web") == {"hush-first"}
    assert "keeps settings" not in shop.deploy("--image", "shop:3")
    assert shop.running("API_TOKEN", "web") == {None}


def the_next_file_removes_the_arguments_of_an_image_rollback(shop: Shop) -> None:
    shop.spec["web"]["args"] = ["old"]
    shop.deploy()
    del shop.spec["web"]["args"]
    shop.deploy("--image", "shop:2")
    shop.run("release", "rollback", "shop")
    assert shop.running("args", "web") == {"old"}
    shop.deploy("--image", "shop:3")
    assert shop.running("args", "web") == {""}


def an_edit_by_hand_is_named_and_not_promised_to_go(shop: Shop) -> None:
    shop.settings["MAIL_HOST"] = "mail"
    shop.deploy()
    job = {"name": "purge", "schedule": "@daily", "args": ["purge"]}
    shop.cluster.api.call("PATCH", "scalableapps", shop.namespace, "shop", {"spec": {"jobs": [job]}})
    shop.cluster.api.call("PATCH", "configmaps", shop.namespace, "settings", {"data": {"BY_HAND": "yes"}})
    shop.await_status('"jobs"')
    del shop.settings["MAIL_HOST"]
    said = shop.deploy("--image", "shop:2")
    assert "keeps settings that the file does not have: jobs.purge" in said and "remove CronJob" not in said
    assert "change ConfigMap settings: keeps BY_HAND, which is not in the file; removes MAIL_HOST" in said


def another_tool_has_changed_a_secret(shop: Shop) -> None:
    shop.deploy()
    time.sleep(2)  # the times have whole seconds
    shop.cluster.api.call("PATCH", "secrets", shop.namespace, "keys", {"data": {"API_KEY": base64.b64encode(b"hush-new").decode()}})
    assert "the Secret keys has changed since pods read it" in shop.run("deploy", "shop", "--image", "shop:1")


def a_secret_that_will_be_overwritten_is_set(shop: Shop) -> None:
    shop.deploy()
    assert "overwrite" not in shop.run("secret", "set", "shop", "OTHER", stdin="hush")
    assert "a manifest has set API_KEY" in shop.run("secret", "set", "shop", "API_KEY", stdin="hush-second")
    owner = {"apiVersion": "external-secrets.io/v1", "kind": "ExternalSecret", "name": "vault", "uid": "1", "controller": True}
    for metadata, writer in (({"annotations": {"meta.helm.sh/release-name": "shop"}}, "Helm"),
                             ({"ownerReferences": [owner]}, "ExternalSecret vault")):
        shop.cluster.api.call("PATCH", "secrets", shop.namespace, "keys", {"metadata": metadata})
        assert f"{writer} writes the Secret keys" in shop.run("secret", "set", "shop", "OTHER", stdin="hush")


def lose_a_cache_member(shop: Shop) -> None:
    shop.spec |= {"cache": {"highlyAvailable": True}, "progressDeadlineSeconds": 30}
    shop.cluster.controllers.server_images[shop.namespace] = "redis:7"
    shop.deploy()
    shop.cluster.controllers.without_node.add((shop.namespace, "shop-redis-2"))
    shop.cluster.api.call("DELETE", "pods", shop.namespace, "shop-redis-2")
    shop.await_status("Unschedulable")


def good_changes_pass_while_a_server_has_no_node(shop: Shop) -> None:
    lose_a_cache_member(shop)
    shop.await_status('"Stalled"')
    for what, word in (("configmap", "second"), ("migration", "slow"), ("image", "slow")):
        in_force = shop.change(what, word)
        assert "not Ready for another reason" in shop.deploy() and in_force()
    shop.run("deploy", "shop", "--image", "shop:slow")


def bad_releases_fail_while_a_server_has_no_node(shop: Shop) -> None:
    lose_a_cache_member(shop)
    assert CAUSE in shop.deploy("--image", "shop:crash", code=1)
    assert "not found" in shop.deploy("--image", "shop:missing", code=1)
    shop.spec["workers"].append({"name": "new", "args": ["crash"]})
    assert CAUSE in shop.deploy("--image", "shop:2", code=1)
    assert "servedAt" not in shop.app()["status"]["web"]["releases"][-1]


def additions_of_others_are_named(shop: Shop) -> None:
    shop.change("migration", "first")
    assert "keeps" not in shop.deploy()
    shop.cluster.api.call("PATCH", "scalableapps", shop.namespace, "shop", {"spec": {"migration": {"env": [{"name": "A", "value": "1"}]}}})
    subprocess.run(["kubectl", "set", "env", "-n", shop.namespace, "deployment/shop-web", "DEBUG=1"], check=True, capture_output=True)
    said = shop.deploy("--image", "shop:2")
    assert "does not have: migration.env." in said and "shop-web keeps variables that were added to it directly: DEBUG." in said
    subprocess.run(said.split("To remove them: ")[1].splitlines()[0].split(), check=True, capture_output=True)
    assert "keeps variables" not in shop.deploy("--image", "shop:2")


def an_application_was_created_by_another_tool(shop: Shop) -> None:
    shop.spec["jobs"] = [{"name": "purge", "schedule": "@daily", "args": ["purge"]}]
    subprocess.run(["kubectl", "create", "-f", "-"], input=shop.file(), text=True, check=True, capture_output=True)
    shop.await_status('"Released"')
    del shop.spec["jobs"]
    said = shop.deploy()
    assert "does not have: jobs.purge" in said and "remove CronJob" not in said


def a_rollback_names_what_it_skips(shop: Shop) -> None:
    shop.deploy()
    shop.deploy("--image", "shop:crash", code=1)
    shop.deploy("--image", "shop:3")
    assert "this skips release 2 (Superseded)" in shop.run("release", "rollback", "shop")
    assert shop.running("image", "web") == {"shop:1"}


def a_fix_with_a_slow_migration_follows_a_crash(shop: Shop) -> None:
    shop.deploy()
    shop.change("image", "crash")
    shop.deploy(code=1)
    shop.change("migration", "slow")
    in_force = shop.change("image", "third")
    assert CAUSE not in shop.deploy()
    assert in_force()


def a_rollback_ends_a_hold_with_a_changed_configmap(shop: Shop) -> None:
    shop.deploy()
    shop.change("migration", "crash")
    shop.change("image", "second")
    in_force = shop.change("configmap", "second")
    shop.deploy(code=1)
    shop.run("release", "rollback", "shop")
    assert in_force()


def a_rollback_crashes(shop: Shop) -> None:
    shop.deploy()
    shop.deploy("--image", "shop:2")
    shop.cluster.api.call("PATCH", "secrets", shop.namespace, "keys", {"data": {"API_KEY": base64.b64encode(b"crash").decode()}})
    assert shop.run("release", "rollback", "shop", code=1).count(CAUSE) == 1


def the_kubelet_has_lost_the_last_state(shop: Shop) -> None:
    shop.deploy()
    assert f"  {CAUSE}\n" in shop.deploy("--image", "shop:crash-unrecorded", code=1)


def values_are_hidden_unless_asked_for(shop: Shop) -> None:
    shop.change("variable", "first")
    shop.deploy()
    shop.change("variable", "second")
    shop.spec["web"] |= {"env": [{"name": "MAIL_URL", "value": "smtp://me:hush@mail"}], "args": ["--token", "hush", "--api-key=hush"]}
    for output in ("text", "json"):
        assert "API_TOKEN" in shop.run("plan", "--diff", "-f", "-", "-o", output, stdin=shop.file())
    assert '"hush-first" -> "hush-second"' in shop.run("plan", "--diff", "-f", "-", "--show-values", stdin=shop.file())
    assert '"hush-first" -> "hush-second"' in shop.deploy("--show-values")


def a_file_has_two_applications_and_namespaces(shop: Shop) -> None:
    other = shop.namespace + "-2"
    shop.more = [{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": other}},
                 {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "extra", "namespace": other},
                  "spec": {"ports": [{"port": 80}]}},
                 {"apiVersion": "scalableapp.dev/v1alpha1", "kind": "ScalableApp", "metadata": {"name": "blog", "namespace": other},
                  "spec": {"web": {"image": "blog:1", "replicas": 1}}}]
    assert "a second ScalableApp" in shop.deploy("--image", "shop:2", code=1)
    said = shop.deploy()
    assert "apply Service extra" in said and "shop is Ready" in said and "blog is Ready" in said


def cases() -> dict[str, Callable[[Shop], None]]:
    if GROUP == "table":
        return {f"{what} {outcome.__name__}": partial(outcome, what) for outcome, changes in TABLE.items() for what in changes}
    stories = [good_changes_pass_while_a_server_has_no_node, bad_releases_fail_while_a_server_has_no_node,
               a_secret_comes_with_an_image, restarts_are_turned_off, a_secret_was_applied_by_an_interrupted_deploy,
               another_tool_has_changed_a_configmap, a_missing_secret_is_created, a_secret_is_set_while_a_migration_has_failed,
               an_earlier_migration_is_not_shown_again, values_are_hidden_unless_asked_for, a_file_has_two_applications_and_namespaces,
               a_rollback_ends_a_hold_with_a_changed_configmap, a_secret_comes_with_the_return_to_the_serving_image,
               another_application_reads_the_secret, a_shell_command_has_secrets, a_variable_is_miswritten,
               a_secret_is_applied_before_a_refused_application, a_rollback_names_what_it_skips,
               a_fix_with_a_slow_migration_follows_a_crash, the_next_file_removes_what_a_rollback_restored,
               an_edit_by_hand_is_named_and_not_promised_to_go, another_tool_has_changed_a_secret, a_secret_that_will_be_overwritten_is_set,
               additions_of_others_are_named, an_application_was_created_by_another_tool,
               the_next_file_removes_the_arguments_of_an_image_rollback, the_kubelet_has_lost_the_last_state,
               rolls_back_after_two_failures, a_rollback_crashes]
    return {story.__name__: story for story in stories}


def passes(cluster: ModelCluster, number: int, name: str, case: Callable[[Shop], None]) -> bool:
    shop = Shop(cluster, f"case-{number}")
    try:
        case(shop)
    except Exception:
        print(f"FAILED {name}\n{shop.transcript}{traceback.format_exc()}", flush=True)
        return False
    print(f"passed {name}\n{shop.transcript if len(sys.argv) > 4 else ''}", end="", flush=True)
    return True


with tempfile.TemporaryDirectory() as folder:
    model = ModelCluster(Path(folder), OPERATOR)
    try:
        with ThreadPoolExecutor(12) as pool:
            results = [pool.submit(passes, model, number, name, case) for number, (name, case) in enumerate(cases().items())
                       if re.search("".join(sys.argv[4:]), name)]
    finally:
        model.close()
sys.exit(0 if results and all(result.result() for result in results) else 1)
