// A cluster in memory with an hourly schedule that kills a web pod. Its clock starts at midnight.
#pragma once

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "chaos/model/kinds.h"
#include "chaos/support/cases.h"
#include "chaos/support/samples.h"

namespace chaos::fake {

class Hourly {
  public:
    // `spec` is a JSON merge patch for the schedule's spec.
    explicit Hourly(const std::string& spec = "{}") {
        cluster.addApp("shop", 3, true);
        setReady(true);
        base::Json object{
            {"metadata",
             {{"namespace", "ns"},
              {"name", "hourly"},
              {"creationTimestamp", "2026-01-01T00:00:00Z"}}},
            {"spec", {{"schedule", "0 * * * *"}, {"experiment", faultCase("PodKill").spec}}}};
        object["spec"].merge_patch(base::parseJson(spec).value());
        cluster.server->put(kChaosSchedules, object);
    }

    // Patches an object through the API as a user would, so that its generation increases.
    void patch(const kube::ResourceType& type, const std::string& name, const std::string& json) {
        const auto done = user.patch(type, {"ns", name}, kube::PatchType::MergePatch,
                                     base::parseJson(json).value(), {});
        EXPECT_TRUE(done) << (done ? "" : done.error().str());
    }
    void edit(const std::string& json) { patch(kChaosSchedules, "hourly", json); }

    void setReady(bool ready) {
        cluster.server->edit(kScalableApps, {"ns", "shop"}, [&](base::Json& app) {
            auto& condition = app["status"]["conditions"][0];
            condition["status"] = ready ? "True" : "False";
            condition["lastTransitionTime"] = base::formatTime(cluster.clock.wall());
        });
    }

    void jumpTo(std::chrono::seconds sinceMidnight) {
        cluster.clock.advance(std::chrono::ceil<std::chrono::milliseconds>(kStart + sinceMidnight -
                                                                           cluster.clock.wall()));
    }

    // Completes the run of that hour and lets the schedule observe the result.
    void runAt(std::chrono::hours hour, bool fails = false) {
        cluster.drive(1);
        jumpTo(hour);
        const auto before = cluster.podDeletes();
        cluster.traffic = [this, before, fails](probe::Second& second) {
            if (fails && cluster.podDeletes() > before) {
                fail(second, 25, probe::Outcome::Connect);
            }
        };
        settle();
    }

    void settle() {
        cluster.drive();
        cluster.drive(1);
        cluster.drive(1);
    }

    void driveToPhase(const std::string& phase) {
        cluster.driveUntil([&] { return ofLastRun("/status/phase") == phase; });
    }

    base::Json schedule() const { return cluster.server->all(kChaosSchedules).at(0); }
    std::string ofLastRun(const char* pointer) const {
        const auto runs = cluster.runs();
        return runs.empty() ? "" : base::textAt(runs.back(), pointer);
    }
    // Returns the schedule's condition as "Status Reason: message".
    std::string condition(const char* type) const {
        const auto all = api::statusIn<api::StatusConditions>(schedule()).conditions;
        const auto* found = api::findCondition(all, type);
        return found == nullptr ? "" : found->status + " " + found->reason + ": " + found->message;
    }

    Cluster cluster;
    kube::Client user{cluster.server, {.fieldManager = "user", .mayWrite = {}, .observe = {}}};
};

}  // namespace chaos::fake
