// Faults that hit a worker with `http`, for which no other worker stands in.
#include <gtest/gtest.h>

#include "chaos/faults/faults.h"
#include "chaos/faults/plan.h"
#include "chaos/pods/places.h"
#include "chaos/support/samples.h"

namespace http_workers_test {
namespace {

using namespace chaos;

topology::Pod podOfWorker(int number, const char* worker, bool http) {
    auto out = fake::pod(number);
    out.tier = "workers";
    out.worker = worker;
    out.isHttpWorker = http;
    return out;
}

faults::Plan killOneOf(const char* worker, uint64_t seed) {
    run::Run run;
    run.spec.target.tier = "Workers";
    run.spec.target.worker = worker;
    run::Seen seen;
    seen.app = fake::usualApp();
    seen.pods = {podOfWorker(0, "mail", false), podOfWorker(1, "chat", true),
                 podOfWorker(2, "chat", true), podOfWorker(3, "admin", true)};
    return faults::podKill().plan({.run = run, .seen = seen}, seed);
}

TEST(HttpWorkers, AreChosenByNameAndTheLastPodOfOneIsRefused) {
    for (uint64_t seed = 0; seed < 10; ++seed) {
        const auto plan = killOneOf("chat", seed);
        EXPECT_FALSE(plan.refusal);
        ASSERT_EQ(plan.targets.size(), 1U);
        EXPECT_TRUE(plan.targets[0].uid == fake::pod(1).uid ||
                    plan.targets[0].uid == fake::pod(2).uid);
    }
    EXPECT_FALSE(killOneOf("mail", 0).refusal);
    EXPECT_EQ(killOneOf("admin", 0).refusal.value().reason, "BelowMinimum");
    EXPECT_EQ(killOneOf("other", 0).refusal.value().reason, "NoTarget");
}

TEST(HttpWorkers, TheirLoadIsNotSentToWebPods) {
    const auto app = fake::parsedApp(R"({"spec":{"workers":[
        {"name":"a","args":["a"],"http":{"port":9000,"path":"/chat"}},
        {"name":"b","args":["b"],"http":{"port":9000,"host":"admin.example"}},
        {"name":"c","args":["c"],"http":{"port":9000}}]}})");
    const auto reaches = [&](const char* path, const char* host) {
        api::ChaosLoad load;
        load.path = path;
        load.host = host;
        return probes::goesToWorker(app, load);
    };
    EXPECT_TRUE(reaches("/chat?room=1", "shop.example"));
    EXPECT_TRUE(reaches("/", "admin.example"));
    EXPECT_FALSE(reaches("/chatter", "shop.example"));
}

}  // namespace
}  // namespace http_workers_test
