// Upgrading or removing the operator leaves applications alone.
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <iterator>
#include <set>
#include <sstream>

#include "e2e/support/faults.h"

namespace {

using namespace e2e;

class Chart : public ClusterTest {
  protected:
    // Of every tier: who runs, and how often it was started.
    std::set<std::string> podsOf(const std::string& app) const {
        std::set<std::string> out;
        for (const auto& pod : list("pods", "scalableapp.dev/app=" + app)) {
            auto line =
                base::textAt(pod, "/metadata/name") + " " + base::textAt(pod, "/metadata/uid");
            for (const auto& status : base::arrayAt(pod, "/status/containerStatuses")) {
                line += " " + std::to_string(base::intAt(status, "/restartCount").value_or(-1));
            }
            out.insert(line);
        }
        return out;
    }

    static std::string leader() {
        return cluster({"-n", kSystemNamespace, "get", "lease", "scalableapp-operator", "-o",
                        "jsonpath={.spec.holderIdentity}"})
            .out;
    }

    // What the two Deployments run.
    static std::set<std::string> images() {
        std::istringstream all(
            cluster({"-n", kSystemNamespace, "get", "deployments", "-o",
                     "jsonpath={.items[*].spec.template.spec.containers[*].image}"})
                .out);
        return {std::istream_iterator<std::string>(all), {}};
    }

    // A pod whose template changed would be a new one: a change that touches none of them, and is
    // made, shows that the new operator has looked at all.
    void expectUntouchedSince(const std::string& oldLeader, const std::set<std::string>& pods,
                              const std::string& deadline) const {
        ASSERT_TRUE(eventually(60s, "the new operator has the lease",
                               [&] { return !leader().empty() && leader() != oldLeader; }));
        ASSERT_TRUE(kubectl({"patch", "scalableapp", "shop", "--type=merge", "-p",
                             R"({"spec":{"progressDeadlineSeconds":)" + deadline + "}}"})
                        .ok());
        for (const char* tier : {"shop-edge", "shop-lb", "shop-web"}) {
            ASSERT_TRUE(eventually(60s, "the new operator has changed " + std::string(tier), [&] {
                return field("deployment", tier, "/spec/progressDeadlineSeconds") == deadline;
            }));
        }
        ASSERT_TRUE(becomesReady("shop"));
        EXPECT_EQ(podsOf("shop"), pods);
    }
};

// The next version: its chart, and binaries that call themselves by its number.
class Upgrade : public Chart {
  protected:
    void SetUp() override {
        if (!havePower()) {
            GTEST_SKIP() << "loads an image into the nodes: on the local cluster only";
        }
        ClusterTest::SetUp();
        folder_ = "/tmp/next-version-" + std::to_string(getpid());
        std::filesystem::create_directories(folder_);
    }
    void TearDown() override {
        if (upgraded_) {
            EXPECT_TRUE(rollBack().ok());
        }
        std::filesystem::remove_all(folder_);
        ClusterTest::TearDown();
    }

    RunResult makeImage() const {
        std::string next = E2E_NEXT_FOLDER;
        auto made = run({E2E_MAKE_IMAGE, "--strip", "--name", kImage, "--entrypoint",
                         "/usr/bin/scalableapp-operator", "--out", folder_ + "/image.tar",
                         next + "/scalableapp-operator", next + "/scalableapp-chaos", E2E_PROBE});
        return made.ok() ? power({"load-image", folder_ + "/image.tar"}) : made;
    }
    RunResult upgrade() {
        auto packed = helm({"package", E2E_CHART, "--version", E2E_NEXT_VERSION, "--app-version",
                            E2E_NEXT_VERSION, "--destination", folder_});
        if (!packed.ok()) {
            return packed;
        }
        upgraded_ = true;
        return helm({"-n", kSystemNamespace, "upgrade", "scalableapp",
                     folder_ + "/scalableapp-" E2E_NEXT_VERSION ".tgz", "--reset-then-reuse-values",
                     "--set-string", "image.tag=" E2E_NEXT_VERSION, "--wait"});
    }
    RunResult rollBack() {
        upgraded_ = false;
        return helm({"-n", kSystemNamespace, "rollback", "scalableapp", "--wait"});
    }

    static constexpr const char* kImage = "scalableapp-operator:" E2E_NEXT_VERSION;

  private:
    std::string folder_;
    bool upgraded_ = false;
};

TEST_F(Upgrade, ToTheNextVersionAndBackRestartsNoApplicationPod) {
    apply(appYaml("shop", "replicas: 2") +
          "  loadBalancer: {algorithm: RoundRobin}\n"
          "  cdn: {replicasPerZone: 2, paths: [{match: '/static/*', ttlSeconds: 60}]}\n");
    ASSERT_TRUE(becomesReady("shop", 180s));
    auto pods = podsOf("shop");
    ASSERT_GE(pods.size(), 6U) << "two of each tier";
    auto images = this->images();
    auto old = leader();

    auto loaded = makeImage();
    ASSERT_TRUE(loaded.ok()) << loaded.err;
    auto upgraded = upgrade();
    ASSERT_TRUE(upgraded.ok()) << upgraded.err;
    EXPECT_EQ(this->images(), std::set<std::string>{kImage});
    expectUntouchedSince(old, pods, "601");

    old = leader();
    auto back = rollBack();
    ASSERT_TRUE(back.ok()) << back.err;
    EXPECT_EQ(this->images(), images);
    expectUntouchedSince(old, pods, "602");
}

// Takes the release away, and gives it back with its values whatever the test finds.
class Uninstall : public FaultTest {
  protected:
    void SetUp() override {
        if (!havePower()) {
            GTEST_SKIP() << "takes the operator away: on the local cluster only";
        }
        ClusterTest::SetUp();
        auto values = helm({"-n", kSystemNamespace, "get", "values", "scalableapp", "-o", "yaml"});
        ASSERT_TRUE(values.ok()) << values.err;
        file_ = "/tmp/release-values-" + std::to_string(getpid()) + ".yaml";
        std::ofstream(file_) << values.out;
    }
    void TearDown() override {
        install();
        unlink(file_.c_str());
        ClusterTest::TearDown();
    }

    void uninstall() {
        auto gone = helm({"-n", kSystemNamespace, "uninstall", "scalableapp", "--wait"});
        ASSERT_TRUE(gone.ok()) << gone.err;
        removed_ = true;
    }
    void install() {
        if (!removed_) {
            return;
        }
        removed_ = false;
        auto back = helm(
            {"-n", kSystemNamespace, "install", "scalableapp", E2E_CHART, "-f", file_, "--wait"});
        EXPECT_TRUE(back.ok()) << back.err;
    }
    // Nothing of an app, and nothing that waits for somebody who is not there any more.
    void expectNothingOf(const std::string& app) {
        for (const char* kind : {"scalableapps", "deployments", "replicasets", "pods", "services",
                                 "poddisruptionbudgets", "horizontalpodautoscalers", "ingresses"}) {
            std::string selector =
                std::string(kind) == "scalableapps" ? "" : "scalableapp.dev/app=" + app;
            EXPECT_TRUE(eventually(90s, std::string(kind) + " are gone",
                                   [&] { return list(kind, selector).empty(); }));
        }
    }

  private:
    std::string file_;
    bool removed_ = false;
};

TEST_F(Uninstall, InEitherOrderLeavesNothingTerminating) {
    std::string app = appYaml("shop", "replicas: 3", "{scalableapp.dev/chaos: allowed}") +
                      "  loadBalancer: {algorithm: RoundRobin, exposure: Ingress, host: "
                      "shop.example}\n";
    apply(app);
    ASSERT_TRUE(becomesReady("shop", 180s));
    apply(faulty("drain", "type: NodeDrain, durationSeconds: 120", "tier: Web"));
    ASSERT_TRUE(eventually(90s, "a node is drained", [] { return !marks().empty(); }));
    uninstall();
    EXPECT_EQ(marks(), "") << "nobody is left to give the node back";
    EXPECT_EQ(field("chaosrun", "drain-1", "/status/reason"), "Aborted");
    EXPECT_GE(readyPods("shop").size(), 2U) << "the application goes on";
    ASSERT_TRUE(kubectl({"delete", "scalableapp", "shop", "--wait=false"}).ok());
    ASSERT_TRUE(kubectl({"delete", "chaosexperiment", "drain", "--wait=false"}).ok());
    EXPECT_TRUE(eventually(90s, "the run is gone", [&] { return gone("chaosrun", "drain-1"); }));
    expectNothingOf("shop");
    install();
    apply(app);
    ASSERT_TRUE(becomesReady("shop", 180s));
    ASSERT_TRUE(kubectl({"delete", "scalableapp", "shop", "--wait=false"}).ok());
    uninstall();
    expectNothingOf("shop");
}

// As much of the Prometheus operator's definitions as the chart fills in, and no more: the API
// server drops what is not in it.
constexpr const char* kDefinitionsOfPrometheus = R"(
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: servicemonitors.monitoring.coreos.com}
spec:
  group: monitoring.coreos.com
  scope: Namespaced
  names: {kind: ServiceMonitor, listKind: ServiceMonitorList, plural: servicemonitors, singular: servicemonitor}
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        required: [spec]
        properties:
          spec:
            type: object
            required: [endpoints, selector]
            properties:
              selector:
                type: object
                properties:
                  matchLabels: {type: object, additionalProperties: {type: string}}
              endpoints:
                type: array
                items:
                  type: object
                  properties:
                    port: {type: string}
                    path: {type: string}
                    interval: {type: string, pattern: "^(0|(([0-9]+)y)?(([0-9]+)w)?(([0-9]+)d)?(([0-9]+)h)?(([0-9]+)m)?(([0-9]+)s)?(([0-9]+)ms)?)$"}
                    honorLabels: {type: boolean}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: prometheusrules.monitoring.coreos.com}
spec:
  group: monitoring.coreos.com
  scope: Namespaced
  names: {kind: PrometheusRule, listKind: PrometheusRuleList, plural: prometheusrules, singular: prometheusrule}
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        required: [spec]
        properties:
          spec:
            type: object
            properties:
              groups:
                type: array
                items:
                  type: object
                  required: [name]
                  properties:
                    name: {type: string, minLength: 1}
                    rules:
                      type: array
                      items:
                        type: object
                        required: [expr]
                        properties:
                          alert: {type: string}
                          expr: {x-kubernetes-int-or-string: true}
                          for: {type: string}
                          labels: {type: object, additionalProperties: {type: string}}
                          annotations: {type: object, additionalProperties: {type: string}}
)";

// The release with monitors, on a cluster that did not know the kind before; without both at the
// end, whatever the test finds.
class Monitors : public ClusterTest {
  protected:
    void SetUp() override {
        if (!havePower()) {
            GTEST_SKIP() << "defines a kind for the whole cluster: on the local cluster only";
        }
        if (cluster({"get", "crd", kDefinition}).ok()) {
            GTEST_SKIP() << "this cluster has a Prometheus operator of its own";
        }
        ClusterTest::SetUp();
        auto made = cluster({"create", "-f", "-"}, kDefinitionsOfPrometheus);
        ASSERT_TRUE(made.ok()) << made.err;
        defined_ = true;
        // `kubectl wait` fails at once while the conditions of a new CRD are still null.
        ASSERT_TRUE(eventually(30s, "the CRDs are established", [] {
            return cluster({"wait", std::string("crd/") + kDefinition, std::string("crd/") + kRules,
                            "--for=condition=Established", "--timeout=5s"})
                .ok();
        }));
        // Helm asks what kinds there are; the API server tells a moment later.
        ASSERT_TRUE(eventually(30s, "the kind is served", [] {
            return cluster({"get", "--raw", "/apis/monitoring.coreos.com/v1"}).ok();
        }));
    }
    void TearDown() override {
        // First the objects: a release with objects of an unknown kind cannot be upgraded.
        if (enabled_) {
            monitors(false);
        }
        if (defined_) {
            auto gone = cluster({"delete", "crd", kDefinition, kRules, "--timeout=30s"});
            EXPECT_TRUE(gone.ok()) << gone.err;
        }
        ClusterTest::TearDown();
    }

    void monitors(bool enabled) {
        enabled_ = enabled_ || enabled;
        const std::string is = enabled ? "true" : "false";
        auto done = helm(
            {"-n", kSystemNamespace, "upgrade", "scalableapp", E2E_CHART, "--reuse-values", "--set",
             "serviceMonitor.enabled=" + is + ",chaos.alerts.enabled=" + is, "--wait"});
        EXPECT_TRUE(done.ok()) << done.err;
        enabled_ = enabled || !done.ok();
    }

    static std::vector<base::Json> labelled(const std::string& namespace_, const std::string& kind,
                                            const std::string& selector) {
        auto found = cluster({"-n", namespace_, "get", kind, "-l", selector, "-o", "json"});
        EXPECT_TRUE(found.ok()) << found.err;
        auto parsed = base::parseJson(found.out);
        std::vector<base::Json> out;
        if (found.ok() && parsed) {
            for (const auto& item : base::arrayAt(*parsed, "/items")) {
                out.push_back(item);
            }
        }
        return out;
    }

    // What Prometheus would do with it: find the one Service, and ask its port by name.
    static void expectScrapes(const base::Json& monitor) {
        auto name = base::textAt(monitor, "/metadata/name");
        std::string selector;
        const auto* labels = base::at(monitor, "/spec/selector/matchLabels");
        ASSERT_TRUE(labels != nullptr && !labels->empty()) << name;
        for (const auto& [key, value] : labels->items()) {
            selector += (selector.empty() ? "" : ",") + key + "=" + value.get<std::string>();
        }
        auto namespace_ = base::textAt(monitor, "/metadata/namespace");
        auto services = labelled(namespace_, "services", selector);
        ASSERT_EQ(services.size(), 1U) << name << ": " << selector;
        const auto& endpoints = base::arrayAt(monitor, "/spec/endpoints");
        ASSERT_EQ(endpoints.size(), 1U) << name;
        EXPECT_EQ(base::textAt(endpoints[0], "/interval"), "30s") << name;
        auto address = "/api/v1/namespaces/" + namespace_ + "/services/" +
                       base::textAt(services[0], "/metadata/name") + ":" +
                       base::textAt(endpoints[0], "/port") + "/proxy" +
                       base::textAt(endpoints[0], "/path");
        RunResult scraped;
        EXPECT_TRUE(eventually(30s, address + " answers", [&] {
            scraped = cluster({"get", "--raw", address});
            return scraped.ok();
        })) << scraped.err;
        EXPECT_NE(scraped.out.find("# TYPE "), std::string::npos) << address;
    }

    // One for each Service of metrics, of which there would otherwise be one that nobody scrapes.
    static void expectOneForEachComponent(const std::string& namespace_,
                                          const std::string& release) {
        auto made = labelled(namespace_, "servicemonitors", release);
        EXPECT_FALSE(made.empty());
        size_t services = 0;
        for (const auto& service : labelled(namespace_, "services", release)) {
            services += base::textAt(service, "/metadata/name").ends_with("-metrics") ? 1 : 0;
        }
        EXPECT_EQ(made.size(), services);
        for (const auto& monitor : made) {
            expectScrapes(monitor);
        }
    }

    static constexpr const char* kDefinition = "servicemonitors.monitoring.coreos.com";
    static constexpr const char* kRules = "prometheusrules.monitoring.coreos.com";
    static constexpr const char* kOurs = "app.kubernetes.io/instance=scalableapp";

  private:
    bool defined_ = false;
    bool enabled_ = false;
};

TEST_F(Monitors, FindTheMetricsOfEachComponentAndGoWithoutATrace) {
    EXPECT_TRUE(labelled(kSystemNamespace, "servicemonitors", kOurs).empty())
        << "nobody has asked for them";
    monitors(true);
    expectOneForEachComponent(kSystemNamespace, kOurs);
    auto alerts = labelled(kSystemNamespace, "prometheusrules", kOurs);
    ASSERT_EQ(alerts.size(), 1U);
    EXPECT_FALSE(base::arrayAt(alerts[0], "/spec/groups/0/rules").empty());
    monitors(false);
    EXPECT_TRUE(labelled(kSystemNamespace, "servicemonitors", kOurs).empty());
}

// The nodes have their images by the name that containerd gives them: a registry in front of that of
// the default. That is all a mirror changes.
class Mirror : public ClusterTest {
  protected:
    void SetUp() override {
        if (!havePower()) {
            GTEST_SKIP() << "knows where the nodes have their images: on the local cluster only";
        }
        ClusterTest::SetUp();
        useRegistry(kRegistry);
    }
    void TearDown() override {
        if (told_) {
            useRegistry("");
        }
        ClusterTest::TearDown();
    }

    const std::string kRegistry = "docker.io/library";

  private:
    void useRegistry(const std::string& registry) {
        told_ = true;
        auto done = helm({"-n", kSystemNamespace, "upgrade", "scalableapp", E2E_CHART,
                          "--reuse-values", "--set", "imageRegistry=" + registry, "--wait"});
        ASSERT_TRUE(done.ok()) << done.err;
    }

    bool told_ = false;
};

TEST_F(Mirror, HasWhatNobodyNamed) {
    apply(appYaml("shop", "replicas: 1") + "  loadBalancer: {algorithm: RoundRobin}\n");
    ASSERT_TRUE(becomesReady("shop", 120s));
    const char* image = "/spec/template/spec/containers/0/image";
    EXPECT_TRUE(field("deployment", "shop-lb", image).starts_with(kRegistry + "/haproxy:"))
        << field("deployment", "shop-lb", image);
    EXPECT_EQ(field("deployment", "shop-web", image),
              field("scalableapp", "shop", "/spec/web/image"));
}

// A second release beside the first: for one namespace, which demands of pods what PodSecurity's
// `restricted` does.
TEST_F(Monitors, AreThereFromAnInstallOnToo) {
    auto values = helm({"-n", kSystemNamespace, "get", "values", "scalableapp", "-o", "json"});
    auto given = base::parseJson(values.out);
    ASSERT_TRUE(values.ok() && given) << values.err;
    auto image = "image=" + base::at(*given, "/image")->dump();
    auto installed = helm({"-n", ns(), "install", "second", E2E_CHART, "--set-json", image, "--set",
                           "crds.install=false,rbac.aggregate=false,serviceMonitor.enabled=true",
                           "--set", "watchNamespaces={" + ns() + "}", "--wait"});
    EXPECT_TRUE(installed.ok()) << installed.err;
    expectOneForEachComponent(ns(), "app.kubernetes.io/instance=second");
    auto gone = helm({"-n", ns(), "uninstall", "second", "--wait"});
    EXPECT_TRUE(gone.ok()) << gone.err;
    EXPECT_TRUE(list("servicemonitors").empty());
    EXPECT_TRUE(list("services").empty());
}

}  // namespace
