// The message queue and its workers on a real cluster: nothing that was confirmed is lost when a
// broker goes, and there are workers when there is work.
#include <algorithm>
#include <filesystem>
#include <iostream>

#include "e2e/support/cluster.h"

namespace {

using namespace e2e;

constexpr const char* kApp = R"(apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "$SHOP", replicas: 1}
  queue: {queues: [{name: orders}, {name: ledger}]}
  workers:
    - name: mailer
      image: queue-client:1
      args: [work, orders, --milliseconds, "100"]
      queue: orders
      maxProcessingSeconds: 5
      scaling: {maxReplicas: 3, messagesPerWorker: 60, drainTargetSeconds: 20, cooldownSeconds: 10}
)";

constexpr const char* kClient = R"(apiVersion: v1
kind: Pod
metadata: {name: $NAME, labels: {scalableapp.dev/app: shop}}
spec:
  restartPolicy: Never
  automountServiceAccountToken: false
  securityContext: {runAsNonRoot: true, runAsUser: 65532, seccompProfile: {type: RuntimeDefault}}
  containers:
    - name: client
      image: queue-client:1
      imagePullPolicy: IfNotPresent
      args: [$ARGS]
      env: [{name: QUEUE_URL, valueFrom: {secretKeyRef: {name: shop-queue, key: uri}}}]
      securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
)";

std::string with(std::string text, const std::string& mark, const std::string& value) {
    return text.replace(text.find(mark), mark.size(), value);
}

class Queue : public ClusterTest {
  protected:
    void SetUp() override {
        if (!havePower()) {
            GTEST_SKIP() << "its client's image is loaded by the local cluster";
        }
        ClusterTest::SetUp();
        auto file = std::filesystem::temp_directory_path() / ("queue-client-" + ns() + ".tar");
        auto made = run({E2E_MAKE_IMAGE, "--strip", "--name", "queue-client:1", "--entrypoint",
                         "/usr/bin/queue-client", "--out", file.string(), E2E_QUEUE_CLIENT});
        ASSERT_TRUE(made.ok()) << made.err;
        auto loaded = power({"load-image", file.string()}, 120s);
        std::filesystem::remove(file);
        ASSERT_TRUE(loaded.ok()) << loaded.err;
    }

    void start(const std::string& name, const std::string& args) const {
        apply(with(with(kClient, "$NAME", name), "$ARGS", args));
    }
    bool ended(const std::string& name) const {
        auto phase = field("pod", name, "/status/phase");
        return phase == "Succeeded" || phase == "Failed";
    }
};

TEST_F(Queue, LosesNothingWithABrokerAndHasWorkersWhenThereIsWork) {
    apply(with(kApp, "$SHOP", shopImage()));
    ASSERT_TRUE(becomesReady("shop", 240s));
    EXPECT_TRUE(conditionIs("shop", "QueueReady", "True"));
    EXPECT_EQ(readyPods("shop", "queue").size(), 3U);
    EXPECT_TRUE(readyPods("shop", "workers").empty()) << "nothing waits";

    auto listed = kubectl({"exec", "shop-rabbitmq-2", "--", "env", "HOME=/var/lib/rabbitmq",
                           "/usr/lib/rabbitmq/bin/rabbitmqctl", "-t", "20", "list_queues", "name"});
    EXPECT_NE(listed.out.find("orders.dead"), std::string::npos) << listed.err;

    start("burst", R"(publish, orders, --count, "200")");
    EXPECT_TRUE(
        eventually(60s, "three workers", [&] { return readyPods("shop", "workers").size() == 3; }));
    EXPECT_TRUE(conditionIs("shop", "Ready", "True")) << "a burst is no trouble";

    start("ledger", R"(ledger, ledger, --seconds, "20")");
    EXPECT_TRUE(eventually(60s, "the ledger is kept",
                           [&] { return field("pod", "ledger", "/status/phase") == "Running"; }));
    ASSERT_TRUE(kubectl({"delete", "pod", "shop-rabbitmq-0", "--wait=false"}).ok());
    EXPECT_TRUE(eventually(150s, "the ledger is closed", [&] { return ended("ledger"); }));
    auto ledger = base::parseJson(kubectl({"logs", "ledger"}).out);
    ASSERT_TRUE(ledger.ok()) << kubectl({"logs", "ledger"}).out;
    EXPECT_GT(base::intAt(*ledger, "/confirmed").value_or(0), 100);
    EXPECT_EQ(base::intAt(*ledger, "/lost"), 0);

    EXPECT_TRUE(eventually(90s, "no worker is left",
                           [&] { return list("pods", "scalableapp.dev/tier=workers").empty(); }));
    EXPECT_TRUE(becomesReady("shop", 120s)) << "the broker is back";
}

TEST_F(Queue, KeepsItsQuorumInARollingRestart) {
    apply(with(kApp, "$SHOP", shopImage()));
    ASSERT_TRUE(becomesReady("shop", 240s));
    start("ledger", R"(ledger, ledger, --seconds, "150")");
    change(R"({"spec":{"queue":{"resources":{"limits":{"memory":"600Mi"}}}}})");
    size_t fewest = 3;
    ASSERT_TRUE(eventually(300s, "every broker has the new limit", [&] {
        auto ready = readyPods("shop", "queue");
        fewest = std::min(fewest, ready.size());
        return std::count_if(ready.begin(), ready.end(), [](const base::Json& pod) {
                   return base::textAt(pod, "/spec/containers/0/resources/limits/memory") ==
                          "600Mi";
               }) == 3;
    }));
    EXPECT_EQ(fewest, 2U);
    ASSERT_TRUE(eventually(240s, "the ledger is closed", [&] { return ended("ledger"); }));
    auto ledger = base::parseJson(kubectl({"logs", "ledger"}).out);
    ASSERT_TRUE(ledger.ok());
    std::cout << *ledger << "\n";
    EXPECT_GT(base::intAt(*ledger, "/confirmed").value_or(0), 100);
    EXPECT_EQ(base::intAt(*ledger, "/lost"), 0);
}

}  // namespace
