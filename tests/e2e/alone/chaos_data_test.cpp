// The experiments of examples/chaos that are about data, against real servers.
#include "e2e/support/faults.h"

namespace {

using namespace e2e;

class DataChaos : public FaultTest {
  protected:
    void shopWith(const std::string& tiers) {
        apply(appYaml("shop", "replicas: 2", "{scalableapp.dev/chaos: allowed}") + tiers);
        ASSERT_TRUE(becomesReady("shop", 240s));
    }
};

TEST_F(DataChaos, ALostStandbyOfTheDatabaseIsNoFailover) {
    shopWith("  database: {}\n");
    EXPECT_EQ(base::boolAt(survives("database-standby"), "/status/prediction/failover"), false);
}

TEST_F(DataChaos, TheCacheFailsOverAndEachSetHasItsBudget) {
    shopWith("  cache: {purpose: CacheAndSession, memoryMiB: 64}\n");
    EXPECT_EQ(base::boolAt(survives("cache-failover"), "/status/prediction/failover"), true);
    EXPECT_EQ(field("pdb", "shop-cache", "/status/desiredHealthy"), "2");
    EXPECT_EQ(field("pdb", "shop-sessions", "/status/desiredHealthy"), "2");
}

TEST_F(DataChaos, TheQueueLosesItsLeaderAndAWorker) {
    shopWith(
        "  database: {replicas: 0}\n"
        "  queue: {queues: [{name: orders}]}\n"
        "  workers: [{name: orders, queue: orders, args: [worker], scaling: {minReplicas: 2}}]\n");
    auto primary = [&] { return field("scalableapp", "shop", "/status/queue/primary"); };
    ASSERT_TRUE(eventually(30s, "a broker leads", [&] { return !primary().empty(); }));
    auto run = survives("queue-broker");
    EXPECT_EQ(base::textAt(run, "/status/targets/0/role"), "Primary");
    EXPECT_NE(primary(), base::textAt(run, "/status/targets/0/name"));
    EXPECT_GT(base::intAt(run, "/status/measurements/messages/acknowledged"), 0);
    RunResult queues;
    EXPECT_TRUE(eventually(60s, "the ledger's queue is gone",
                           [&] {
                               queues = kubectl(
                                   {"exec", primary(), "--", "env", "HOME=/var/lib/rabbitmq",
                                    "/usr/lib/rabbitmq/bin/rabbitmqctl", "list_queues", "name"});
                               return queues.out.find("orders") != std::string::npos &&
                                      queues.out.find("scalableapp-ledger") == std::string::npos;
                           }))
        << queues.out << queues.err;
    survives("worker-kill");
}

TEST_F(DataChaos, AQueueBurstTimesTheWorkers) {
    shopWith(
        "  database: {replicas: 0}\n"
        "  queue: {replicas: 1, queues: [{name: orders}]}\n"
        "  workers: [{name: orders, queue: orders, args: [worker], replicas: 1, "
        "env: [{name: HANDLING_MILLISECONDS, value: \"50\"}]}]\n");
    const auto run = survives("queue-burst");
    const auto result = [&](const std::string& name) {
        return base::intAt(run, "/status/burst/queue/" + name).value_or(-1);
    };
    EXPECT_EQ(result("published"), 200);
    EXPECT_GT(result("backlogPeak"), 0);
    // One worker takes at least 50 ms for each message, one at a time.
    EXPECT_GE(result("clearedMilliseconds"), 9000);
    EXPECT_EQ(result("consumersPeak"), 1);
    EXPECT_GT(result("deadLettered"), 0);
    EXPECT_EQ(base::intAt(run, "/status/burst/workersPeak"), 1);
}

}  // namespace
