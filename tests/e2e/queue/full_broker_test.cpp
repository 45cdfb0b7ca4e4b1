// A broker with the default resources and the limit that `check` advises gets 1.5 times as many
// clients.
#include <gmock/gmock.h>

#include <filesystem>
#include <fstream>
#include <future>

#include "e2e/support/cluster.h"

namespace full_broker_test {
namespace {

using namespace e2e;
using testing::HasSubstr;

class FullBroker : public ClusterTest {
  protected:
    std::string binding(const std::string& key) const {
        return kubectl({"get", "secret", "shop-queue", "-o",
                        "go-template={{index .data \"" + key + "\" | base64decode}}"})
            .out;
    }
};

TEST_F(FullBroker, KeepsItsClientsAndNamesTheFieldToRaise) {
    if (!havePower()) {
        GTEST_SKIP() << "the clients need the network of the local cluster";
    }
    apply(appYaml("shop", "replicas: 0") + R"(
  queue:
    replicas: 1
    queues: [{name: orders}]
    parameters: [{name: connection_max, value: "3456"}]
)");
    ASSERT_TRUE(becomesReady("shop", 240s));
    const auto stop = testing::TempDir() + ns() + "-stop";
    const auto netns = power({"netns", "kn1"}).out;
    const auto address = field("pod", "shop-rabbitmq-0", "/status/podIP");
    auto crowd = std::async(std::launch::async, [&] {
        return run({"/usr/bin/env", "nsenter", "--net=" + netns.substr(0, netns.find('\n')),
                    "python3", E2E_QUEUE_CROWD, address, binding("username"), "5184", stop},
                   binding("password"), 480s);
    });
    EXPECT_TRUE(eventually(300s, "all clients have tried",
                           [&] { return std::filesystem::remove(stop + ".full"); }));
    EXPECT_TRUE(eventually(60s, "a warning names the field", [&] {
        return kubectl({"get", "scalableapp/shop", "-o", "jsonpath={.status.warnings}"})
                   .out.find("`queue.resources.limits.memory`") != std::string::npos;
    }));
    EXPECT_TRUE(throughout(30s, "the broker is ready",
                           [&] { return readyPods("shop", "queue").size() == 1; }));
    std::ofstream(stop).flush();
    const auto clients = crowd.get();
    std::filesystem::remove(stop);
    EXPECT_EQ(clients.out, "3456\n3456\n") << clients.err;
    EXPECT_EQ(field("pod", "shop-rabbitmq-0", "/status/containerStatuses/0/restartCount"), "0");
    EXPECT_THAT(kubectl({"get", "events"}).out, testing::Not(HasSubstr("Liveness probe failed")));
}

}  // namespace
}  // namespace full_broker_test
