// The message queue and its workers on a real cluster: nothing that was confirmed is lost when a
// broker goes, and there are workers when there is work.
#include <gmock/gmock.h>

#include <algorithm>
#include <filesystem>
#include <iostream>

#include "e2e/support/cluster.h"

namespace {

using namespace e2e;
using testing::HasSubstr;

constexpr const char* kQueueApp = R"(apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  web: {image: "$SHOP", replicas: 1}
  queue:
    queues:
      - {name: orders, brokerName: Shop/orders.created}
      - {name: ledger}
      - {name: poison, deliveryLimit: 1}
      - {name: reports}
    parameters: [{name: max_message_size, value: "33554432"}]
  workers:
    - {name: slow, image: "queue-client:1", args: [work, reports], queue: reports, maxProcessingSeconds: 3600}
    - name: mailer
      image: queue-client:1
      args: [work, Shop/orders.created, --milliseconds, "100"]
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

    // A pod for client(); it consumes `reports`.
    void startClient() const {
        start("client", "work, reports");
        ASSERT_TRUE(eventually(60s, "the client runs", [&] {
            return field("pod", "client", "/status/phase") == "Running";
        }));
    }
    RunResult client(std::vector<std::string> args) const {
        args.insert(args.begin(), {"exec", "client", "--", "/usr/bin/queue-client"});
        return kubectl(std::move(args), "", 120s);
    }
    std::string rabbitmqctl(int broker, std::vector<std::string> args) const {
        args.insert(args.begin(), {"exec", "shop-rabbitmq-" + std::to_string(broker), "--", "env",
                                   "HOME=/var/lib/rabbitmq", "/usr/lib/rabbitmq/bin/rabbitmqctl"});
        auto result = kubectl(std::move(args), "", 120s);
        return result.out + result.err;
    }

    // Right after Ready: `deliveryLimit: 1` holds, and the dead letter survives more redeliveries
    // than RabbitMQ 4 allows by default.
    void expectDeadLettersToStay() const {
        ASSERT_TRUE(client({"publish", "poison"}).ok());
        ASSERT_TRUE(client({"reject", "poison", "--count", "2"}).ok());
        auto looked = client({"reject", "poison.dead", "--count", "30"});
        EXPECT_TRUE(looked.ok()) << looked.err;
    }

    // As the running broker has them: RabbitMQ accepts some settings and then ignores them.
    void expectSettingsInForce() const {
        auto said = rabbitmqctl(0, {"eval", R"(lists:flatten(io_lib:format(
            "wal=~w schedulers=~w memory=~w disk=~w tick=~w message=~w users=~w files=~w", [
                maps:get(wal_max_size_bytes, ra_system:fetch(quorum_queues)),
                erlang:system_info(schedulers),
                vm_memory_monitor:get_memory_limit(),
                rabbit_disk_monitor:get_disk_free_limit(),
                net_kernel:get_net_ticktime(),
                application:get_env(rabbit, max_message_size, none),
                length(rabbit_auth_backend_internal:list_users()),
                os:cmd("ulimit -Sn") =:= os:cmd("ulimit -Hn") orelse
                    os:cmd("ulimit -Sn") =:= "65536\n"])).)"});
        EXPECT_THAT(said, HasSubstr("wal=16777216 schedulers=2 memory=268435456 disk=268435456 "
                                    "tick=15 message=33554432 users=2 files=true"));
    }

    void expectLedgerComplete(std::chrono::seconds within) const {
        ASSERT_TRUE(eventually(within, "the ledger is closed", [&] { return ended("ledger"); }));
        auto ledger = base::parseJson(kubectl({"logs", "ledger"}).out);
        ASSERT_TRUE(ledger.ok()) << kubectl({"logs", "ledger"}).out;
        std::cout << *ledger << "\n";
        EXPECT_GT(base::intAt(*ledger, "/confirmed").value_or(0), 100);
        EXPECT_EQ(base::intAt(*ledger, "/lost"), 0);
    }
};

TEST_F(Queue, LosesNothingWithABrokerAndHasWorkersWhenThereIsWork) {
    apply(with(kQueueApp, "$SHOP", shopImage()));
    ASSERT_TRUE(becomesReady("shop", 240s));
    EXPECT_TRUE(conditionIs("shop", "QueueReady", "True"));
    EXPECT_EQ(readyPods("shop", "queue").size(), 3U);
    EXPECT_TRUE(readyPods("shop", "workers").empty()) << "nothing waits";

    ASSERT_NO_FATAL_FAILURE(startClient());
    expectDeadLettersToStay();
    expectSettingsInForce();
    EXPECT_TRUE(client({"declare", "ledger", "--durable"}).ok()) << "without x-queue-type";
    EXPECT_TRUE(client({"declare", "hello", "--locator"}).ok()) << "4.3 denies both by default";
    EXPECT_THAT(
        rabbitmqctl(2, {"eval", "ra:local_query({'%2F_reports', node()}, fun(S) -> S end)."}),
        HasSubstr("7200000"))
        << "the consumer has twice maxProcessingSeconds";

    start("burst", R"(publish, Shop/orders.created, --count, "200")");
    EXPECT_TRUE(
        eventually(60s, "three workers", [&] { return readyPods("shop", "workers").size() == 3; }));
    EXPECT_TRUE(conditionIs("shop", "Ready", "True")) << "a burst is no trouble";

    start("ledger", R"(ledger, ledger, --seconds, "20")");
    EXPECT_TRUE(eventually(60s, "the ledger is kept",
                           [&] { return field("pod", "ledger", "/status/phase") == "Running"; }));
    ASSERT_TRUE(kubectl({"delete", "pod", "shop-rabbitmq-0", "--wait=false"}).ok());
    expectLedgerComplete(150s);

    EXPECT_TRUE(eventually(90s, "no worker is left",
                           [&] { return list("pods", "scalableapp.dev/tier=workers").empty(); }));
    EXPECT_TRUE(becomesReady("shop", 120s)) << "the broker is back";
}

TEST_F(Queue, KeepsItsQuorumInARollingRestart) {
    apply(with(kQueueApp, "$SHOP", shopImage()));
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
    expectLedgerComplete(240s);
}

TEST_F(Queue, RestartsNoReadyBrokerWhileAnotherIsDown) {
    const std::string secondCannotStart = R"(  queue:
    overrides:
      podTemplatePatch:
        spec:
          initContainers:
            - name: not-the-second
              image: base:1
              command: [bash, -c, '[ "$HOSTNAME" != shop-rabbitmq-1 ]']
              securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
)";
    apply(with(with(kQueueApp, "$SHOP", shopImage()), "  queue:\n", secondCannotStart));
    auto readyUids = [&] {
        std::vector<std::string> out;
        for (const auto& pod : readyPods("shop", "queue")) {
            out.push_back(base::textAt(pod, "/metadata/uid"));
        }
        return out;
    };
    auto hasNewLimit = [&](const std::string& pod) {
        return field("pod", pod, "/spec/containers/0/resources/limits/memory") == "600Mi";
    };
    ASSERT_TRUE(eventually(240s, "two brokers are available", [&] {
        return base::intAt(get("statefulset", "shop-rabbitmq").value_or(base::Json()),
                           "/status/availableReplicas") == 2;
    }));
    const auto majority = readyUids();

    change(R"({"spec":{"queue":{"resources":{"limits":{"memory":"600Mi"}}}}})");
    ASSERT_TRUE(eventually(60s, "the broker that is down has failed with the new limit", [&] {
        return hasNewLimit("shop-rabbitmq-1") &&
               kubectl({"get", "pod", "shop-rabbitmq-1"}).out.find("Init:CrashLoopBackOff") !=
                   std::string::npos;
    }));
    EXPECT_EQ(readyUids(), majority);

    becomes(R"({"spec":{"queue":{"overrides":null}}})", 400s);
    EXPECT_TRUE(hasNewLimit("shop-rabbitmq-0") && hasNewLimit("shop-rabbitmq-2"));
}

TEST_F(Queue, GrowsToThreeBrokersOfWhichOnlyAMajorityIsReady) {
    apply(with(with(kQueueApp, "$SHOP", shopImage()), "  queue:\n", "  queue:\n    replicas: 1\n"));
    ASSERT_TRUE(becomesReady("shop", 240s));
    becomes(R"({"spec":{"queue":{"replicas":3}}})", 400s);
    EXPECT_TRUE(eventually(120s, "every queue is on three brokers", [&] {
        return rabbitmqctl(0, {"eval",
                               "lists:usort([length(rabbit_queue_type:get_nodes(Q)) || Q <- "
                               "rabbit_amqqueue:list()])."}) == "[3]\n";
    }));

    // As a queue that missed its policy. RabbitMQ itself never corrects it.
    const std::string config =
        "{ok, Q} = rabbit_amqqueue:lookup(rabbit_misc:r(<<\"/\">>, queue, <<\"poison\">>)), "
        "Id = amqqueue:get_pid(Q), {ok, #{machine := #{config := C}}, _} = "
        "ra:member_overview(Id), ";
    ASSERT_EQ(rabbitmqctl(0, {"eval", config + "rabbit_fifo_client:update_machine_state(Id, "
                                               "C#{delivery_limit => 20})."}),
              "ok\n");
    EXPECT_TRUE(eventually(120s, "the queue has its limit again", [&] {
        return rabbitmqctl(0, {"eval", config + "maps:get(delivery_limit, C)."}) == "1\n";
    }));

    // With a wrong cookie the broker runs on, cut off from the others.
    auto useCookie = [&](const std::string& cookie) {
        rabbitmqctl(2, {"eval", "[{erlang:set_cookie(N, " + cookie +
                                    "), erlang:disconnect_node(N)} || N <- "
                                    "['rabbit@shop-rabbitmq-0', 'rabbit@shop-rabbitmq-1']]."});
    };
    useCookie("wrong");
    EXPECT_TRUE(eventually(60s, "the two others alone are ready", [&] {
        auto ready = readyPods("shop", "queue");
        return ready.size() == 2 && base::textAt(ready[1], "/metadata/name") == "shop-rabbitmq-1";
    }));
    useCookie("erlang:get_cookie()");
    EXPECT_TRUE(
        eventually(120s, "it is back", [&] { return readyPods("shop", "queue").size() == 3; }));
}

TEST_F(Queue, RunsOnTheOldestRabbitmq) {
    ASSERT_TRUE(loadOldest("rabbitmq"));
    apply(with(with(kQueueApp, "$SHOP", shopImage()), "  queue:\n",
               "  queue:\n    image: rabbitmq:3.10\n"));
    ASSERT_TRUE(becomesReady("shop", 300s));
    ASSERT_NO_FATAL_FAILURE(startClient());
    expectDeadLettersToStay();
    expectSettingsInForce();
    EXPECT_THAT(base::textAt(condition("shop", "QueueReady"), "/message"),
                HasSubstr("RabbitMQ 3.10 takes a message back after 1800 s"));

    change(R"({"spec":{"queue":{"image":"rabbitmq:4.3"}}})");
    EXPECT_THAT(base::textAt(condition("shop", "Ready"), "/message"),
                HasSubstr("set `queue.image` to rabbitmq:3.11 first"));
    EXPECT_EQ(field("statefulset", "shop-rabbitmq", "/spec/template/spec/containers/0/image"),
              "rabbitmq:3.10");
}

}  // namespace
