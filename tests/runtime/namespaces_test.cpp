// What is wrong in one namespace holds up no other.
#include <gtest/gtest.h>

#include <atomic>
#include <future>
#include <map>
#include <string>
#include <vector>

#include "apiserver/server.h"
#include "runtime/manager.h"
#include "runtime/manager_options.h"
#include "runtime/objects.h"
#include "runtime/work_queue.h"
#include "support/fake_clock.h"

namespace {

TEST(Namespaces, OneWhoseReconcilesHangLeavesWorkersForTheOthers) {
    const test::FakeClock clock;
    runtime::WorkQueue queue(clock, 16);
    std::vector<runtime::WorkQueue::Lease> hanging;
    for (int i = 0; i < 30; ++i) {
        queue.add({"sick", std::to_string(i)});
    }
    while (auto lease = queue.tryGet()) {
        hanging.push_back(std::move(*lease));
    }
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
    const auto reports = [&](const std::string& line) {
        return manager.metrics().text().find("controller_namespace_served" + line) !=
               std::string::npos;
    };
    EXPECT_TRUE(server->waitFor([&] {
        return withWholeView == 2 && reports(R"({namespace="closed"} 0)") &&
               reports(R"({namespace="late"} 1)");
    }));
    manager.shutdown();
    EXPECT_EQ(exit.get(), 0);
    EXPECT_EQ(withHalfAView, 0);
}

}  // namespace
