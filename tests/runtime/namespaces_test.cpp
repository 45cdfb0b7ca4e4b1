// What is wrong in one namespace holds up no other.
#include <gtest/gtest.h>

#include <atomic>
#include <future>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "apiserver/server.h"
#include "apiserver/troubled.h"
#include "runtime/event_retries.h"
#include "runtime/manager.h"
#include "runtime/manager_options.h"
#include "runtime/objects.h"
#include "runtime/work_queue.h"
#include "support/fake_clock.h"

namespace {

using namespace std::chrono_literals;

std::vector<runtime::WorkQueue::Lease> allLeasesOf(runtime::WorkQueue& queue) {
    std::vector<runtime::WorkQueue::Lease> out;
    while (auto lease = queue.tryGet()) {
        out.push_back(std::move(*lease));
    }
    return out;
}

void addKeysIn(runtime::WorkQueue& queue, const std::string& namespace_, int count) {
    for (int i = 0; i < count; ++i) {
        queue.add({namespace_, std::to_string(i)});
    }
}

bool reportsServed(runtime::Manager& manager, const std::string& line) {
    return manager.metrics().text().find("controller_namespace_served" + line) != std::string::npos;
}

TEST(Namespaces, OneWhoseReconcilesHangLeavesWorkersForTheOthers) {
    const test::FakeClock clock;
    runtime::WorkQueue queue(clock, 16);
    addKeysIn(queue, "sick", 30);
    auto hanging = allLeasesOf(queue);
    EXPECT_EQ(hanging.size(), 14U);
    queue.add({"well", "a"}, runtime::kStartupPriority);
    if (const auto lease = queue.tryGet()) {
        EXPECT_EQ(lease->key().namespace_, "well");
    } else {
        ADD_FAILURE() << "no worker is left";
    }
    EXPECT_FALSE(queue.tryGet().has_value());
    hanging.pop_back();
    EXPECT_TRUE(queue.tryGet().has_value()) << "its own keys go on as its workers finish";
}

TEST(Namespaces, OneThatCannotBeListedIsReportedAndStopsNoOther) {
    const auto server = std::make_shared<test::ApiServer>();
    server->failNext(1000, "GET", "/namespaces/closed/configmaps", 403);
    server->failNext(2, "GET", "/namespaces/late/configmaps", 403);
    runtime::Manager manager(test::managerOptions(server, "a"));
    std::map<std::string, const runtime::Store*> maps;
    std::atomic<int> withWholeView = 0;
    std::atomic<int> withHalfAView = 0;
    auto& controller = manager.controller("test", {}, [&](const kube::ObjectKey& key, const auto&) {
        ++(maps.at(key.namespace_)->synced() ? withWholeView : withHalfAView);
        return runtime::Outcome::done();
    });
    for (const char* name : {"closed", "late", "open"}) {
        manager.informer({.type = test::kPods, .namespace_ = name});
        maps[name] = &manager.informer({.type = test::kMaps, .namespace_ = name}).store();
        controller.enqueue({name, "a"});
    }
    auto exit = std::async(std::launch::async, [&] { return manager.run(); });
    EXPECT_TRUE(server->waitFor([&] {
        return withWholeView == 2 && reportsServed(manager, R"({namespace="closed"} 0)") &&
               reportsServed(manager, R"({namespace="late"} 1)");
    }));
    manager.shutdown();
    EXPECT_EQ(exit.get(), 0);
    EXPECT_EQ(withHalfAView, 0);
}

TEST(Namespaces, OneThatWasSlowLeavesHalfOfTheWorkersForTenMinutes) {
    test::FakeClock clock;
    runtime::WorkQueue queue(clock, 16);
    addKeysIn(queue, "sick", 100);
    auto hanging = allLeasesOf(queue);
    clock.advance(10s);
    hanging.clear();
    hanging = allLeasesOf(queue);
    EXPECT_EQ(hanging.size(), 8U);
    addKeysIn(queue, "well", 6);
    EXPECT_EQ(allLeasesOf(queue).size(), 6U);
    hanging.clear();
    clock.advance(10min);
    EXPECT_EQ(allLeasesOf(queue).size(), 14U);
}

TEST(Namespaces, MoreSlowOnesThanWorkersLeaveTheLastEighth) {
    test::FakeClock clock;
    runtime::WorkQueue queue(clock, 16);
    for (int i = 0; i < 20; ++i) {
        addKeysIn(queue, "sick-" + std::to_string(i), 1);
        const auto hanging = allLeasesOf(queue);
        clock.advance(10s);
    }
    for (int i = 0; i < 20; ++i) {
        addKeysIn(queue, "sick-" + std::to_string(i), 1);
    }
    const auto hanging = allLeasesOf(queue);
    EXPECT_EQ(hanging.size(), 14U);
    addKeysIn(queue, "well", 1);
    EXPECT_EQ(allLeasesOf(queue).size(), 1U);
}

TEST(Namespaces, ListsThatHangKeepNoOtherRequestWaiting) {
    constexpr int kLists = 100;
    const auto server = std::make_shared<test::ApiServer>();
    const auto troubled = std::make_shared<test::FaultyTransport>(server);
    troubled->begin({.part = "/namespaces/sick-", .paged = true});
    runtime::Manager manager(test::managerOptions(troubled, "a"));
    for (int i = 0; i < kLists; ++i) {
        manager.informer({.type = test::kPods, .namespace_ = "sick-" + std::to_string(i)});
    }
    auto exit = std::async(std::launch::async, [&] { return manager.run(); });
    const bool allHang = server->waitFor([&] { return troubled->met() == kLists; });
    EXPECT_TRUE(allHang && manager.client().list(test::kPods, {.namespace_ = "well"}, {}).ok());
    manager.shutdown();
    EXPECT_EQ(exit.get(), 0);
}

TEST(Namespaces, OneThatLosesItsRoleIsReportedAndLeftAloneUntilItIsBack) {
    const auto server = std::make_shared<test::ApiServer>();
    const auto troubled = std::make_shared<test::FaultyTransport>(server);
    runtime::Manager manager(test::managerOptions(troubled, "a"));
    std::atomic<int> reconciles = 0;
    std::atomic<int> refusals = 0;
    auto& controller = manager.controller(
        "test", {},
        [&](const auto&, const auto&) {
            ++reconciles;
            return runtime::Outcome::done();
        },
        [&](const auto&) { ++refusals; });
    manager.informer({.type = test::kPods, .namespace_ = "only"});
    auto exit = std::async(std::launch::async, [&] { return manager.run(); });
    EXPECT_TRUE(server->waitFor([&] { return reportsServed(manager, R"({namespace="only"} 1)"); }));
    troubled->begin({.part = "/namespaces/only/", .status = 403});
    server->cutWatches();
    EXPECT_TRUE(server->waitFor([&] { return troubled->met() >= 2; }));
    EXPECT_TRUE(reportsServed(manager, R"({namespace="only"} 0)"));
    controller.enqueue({"only", "a"});
    EXPECT_TRUE(server->waitFor([&] { return refusals > 0; }));
    EXPECT_EQ(reconciles, 0);
    troubled->end();
    EXPECT_TRUE(server->waitFor([&] { return reconciles == 1; }));
    EXPECT_TRUE(reportsServed(manager, R"({namespace="only"} 1)"));
    manager.shutdown();
    EXPECT_EQ(exit.get(), 0);
}

TEST(Namespaces, AReconcileThatHangsDoesNotKeepTheLeaseForTheWholeGrace) {
    const auto server = std::make_shared<test::ApiServer>();
    const auto troubled = std::make_shared<test::FaultyTransport>(server);
    troubled->begin({.part = "/namespaces/sick/"});
    auto options = test::managerOptions(troubled, "a");
    options.grace = 1h;
    runtime::Manager manager(std::move(options));
    manager
        .controller("test", {},
                    [&](const kube::ObjectKey& key, const runtime::ReconcileContext& context) {
                        return runtime::Outcome::retry(
                            manager.client().get(test::kPods, key, context.stop).error());
                    })
        .enqueue({"sick", "a"});
    auto exit = std::async(std::launch::async, [&] { return manager.run(); });
    EXPECT_TRUE(server->waitFor([&] { return troubled->met() == 1; }));
    manager.shutdown();
    EXPECT_TRUE(server->waitFor([&] {
        return base::textAt(server->all(test::kLeases).at(0), "/spec/holderIdentity").empty();
    }));
    EXPECT_EQ(exit.get(), 0);
}

TEST(Namespaces, OneWhoseEventsHangHoldsUpThoseOfOthersOnlyOnce) {
    const auto server = std::make_shared<test::ApiServer>();
    const auto troubled = std::make_shared<test::FaultyTransport>(server);
    troubled->begin({.part = "/namespaces/sick/"});
    kube::Client client(troubled, {});
    runtime::EventRecorder events(client, "example.dev/operator", "pod-1", base::systemClock());
    int pods = 0;
    for (const char* namespace_ : {"sick", "sick", "sick", "well"}) {
        const auto name = std::to_string(++pods);
        events.record({.regarding = {"v1", "Pod", {namespace_, name}, name},
                       .reason = "Started",
                       .action = "Reconcile"});
    }
    EXPECT_TRUE(server->waitFor([&] { return server->all(test::kEvents).size() == 1; }));
    EXPECT_EQ(troubled->met(), 1);
}

TEST(Namespaces, OneWhoseEventsTimeOutIsTriedAgainAndLeavesRoom) {
    constexpr auto kSentNow = runtime::EventRetries::Fate::Now;
    runtime::EventRetries retries;
    const base::SteadyTime now{1h};
    const auto eventIn = [](const char* namespace_, int number) {
        return runtime::EventRetries::Request{
            true, {namespace_, std::to_string(number)}, base::Json::object()};
    };
    retries.failed(eventIn("sick", 0), {.kind = kube::ErrorKind::Timeout}, now);
    for (int i = 1; i < 2000; ++i) {
        ASSERT_NE(retries.take(eventIn("sick", i), now), kSentNow);
    }
    EXPECT_FALSE(retries.due(now + 29s));
    EXPECT_TRUE(retries.due(now + 30s));
    EXPECT_EQ(retries.take(eventIn("well", 0), now), kSentNow);
    EXPECT_TRUE(retries.failed(eventIn("well", 0), {.kind = kube::ErrorKind::ServerError}, now));
}

}  // namespace
