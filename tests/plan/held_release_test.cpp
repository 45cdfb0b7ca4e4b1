// A hold whose serving release is not stored.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "plan/objects.h"
#include "plan/release/candidate.h"
#include "plan/release/migrated.h"
#include "plan/release/releases.h"

namespace held_release_test {
namespace {

using base::Json;
using base::textAt;
using testing::Contains;
using testing::IsEmpty;
using testing::IsSupersetOf;

constexpr const char* kPrograms = R"({"workers":[{"name":"old","replicas":3}],
    "jobs":[{"name":"old","schedule":"@daily","command":["x"]}]})";
constexpr const char* kRenamed = R"({"workers":[{"name":"new"}],
    "jobs":[{"name":"new","schedule":"@daily","command":["x"]}]})";

// The parameter is the state of the migration, or the step of the canary.
class HeldRelease : public testing::TestWithParam<std::string> {
  protected:
    static bool byCanary() { return !GetParam().starts_with("Migration"); }

    void add(Json object) {
        object["metadata"]["uid"] = textAt(object, "/kind") + textAt(object, "/metadata/name");
        object["metadata"]["annotations"]["example.com/seen"] = "true";
        seen_.children.push_back(std::move(object));
    }

    void hold(const std::string& before, const std::string& after) {
        auto first =
            plan_test::app(R"({"image":"shop:1","ports":[{"name":"grpc","port":9090}]})", before);
        next_ = plan_test::app(R"({"image":"shop:2"})", after);
        if (byCanary()) {
            first.web.canary = next_.web.canary.emplace();
            next_.status.canary = api::fromJson<api::CanaryStatus>(
                {{"step", GetParam()}, {"release", plan::canaryReleaseId(next_)}});
        } else {
            next_.migration = api::Migration{.command = {"migrate"}};
        }
        seen_.children.clear();
        for (const auto& intent : plan::objectsOf(first).intents) {
            add(intent.object);
        }
        for (const auto& intent : plan::objectsOf(next_).intents) {
            if (intent.object["kind"] == "Job" && GetParam() != "MigrationDue") {
                add(intent.object);
            }
        }
        if (GetParam() == "MigrationFailed") {
            child("Job", plan::migrationName(next_))["status"]["conditions"] =
                Json::array({{{"type", "Failed"}, {"status", "True"}}});
        }
    }

    Json& child(const std::string& kind, const std::string& name) {
        auto* found = plan_test::find(seen_, kind, name);
        if (found == nullptr) {
            throw std::runtime_error(kind + " " + name + " does not exist");
        }
        return *found;
    }

    // Without the migration's own Job.
    std::vector<std::string> removed() const {
        std::vector<std::string> out;
        for (const auto& removal : plan::planApp(next_, seen_).removals) {
            if (!removal.name.starts_with("shop-migration-")) {
                out.push_back(removal.kind + "/" + removal.name);
            }
        }
        return out;
    }

    void endHold() {
        next_.migration.reset();
        next_.web.canary.reset();
    }

    void rollOutWebPods() {
        for (const auto& intent : plan::objectsOf(next_).intents) {
            if (intent.object["kind"] == "Deployment" &&
                intent.object["metadata"]["name"] == "shop-web") {
                child("Deployment", "shop-web")["spec"] = intent.object["spec"];
            }
        }
    }

    api::ScalableApp next_;
    plan::Observed seen_{.children = {}, .now = plan_test::clockStart()};
};

TEST_P(HeldRelease, KeepsRenamedAndDroppedProgramsAndPorts) {
    for (const char* after : {kRenamed, "{}"}) {
        hold(kPrograms, after);
        EXPECT_THAT(removed(), IsEmpty());
        endHold();
        EXPECT_THAT(removed(), IsSupersetOf({"Deployment/shop-worker-old", "CronJob/shop-job-old",
                                             "Service/shop-ports"}));
    }
}

TEST_P(HeldRelease, KeepsEveryServer) {
    for (const auto& [before, after] :
         {std::pair{R"({"cache":{}})", "{}"},
          {R"({"cache":{"purpose":"CacheAndSession"}})", R"({"cache":{"purpose":"Cache"}})"},
          {R"({"queue":{"queues":[{"name":"q"}]}})", "{}"},
          {R"({"bucket":{}})", "{}"},
          {R"({"database":{"pooler":{},"backup":{}}})", "{}"}}) {
        hold(before, after);
        EXPECT_THAT(removed(), IsEmpty()) << before;
        endHold();
        const auto removesServer = Contains(testing::StartsWith("StatefulSet/"));
        EXPECT_THAT(removed(), testing::Not(removesServer)) << before;
        rollOutWebPods();
        EXPECT_THAT(removed(), removesServer) << before;
    }
}

TEST_P(HeldRelease, MaintenanceSuspendsDroppedJobsAndKeepsTheCountOfDroppedWorkers) {
    hold(kPrograms, "{}");
    auto& cronJob = child("CronJob", "shop-job-old");
    auto& count = child("Deployment", "shop-worker-old")["spec"]["replicas"];
    for (const bool enabled : {true, false}) {
        next_.maintenance.enabled = enabled;
        const auto planned = plan::planApp(next_, seen_);
        for (const auto& patch : planned.patches) {
            cronJob = patch.kind == "CronJob" ? cronJob.patch(patch.operations) : cronJob;
        }
        for (const auto& scale : planned.scales) {
            count = scale.name == "shop-worker-old" ? Json(scale.replicas) : count;
        }
        EXPECT_EQ(count, 3);
        EXPECT_EQ(cronJob["spec"]["suspend"], enabled);
    }
}

TEST_P(HeldRelease, DoesNotSuspendADroppedJobThatIsRunning) {
    hold(kPrograms, kRenamed);
    add({{"kind", "Job"},
         {"metadata",
          {{"name", "run"}, {"labels", child("CronJob", "shop-job-old")["metadata"]["labels"]}}}});
    EXPECT_TRUE(plan_test::object(plan::planApp(next_, seen_), "CronJob").is_null());
    endHold();
    EXPECT_EQ(plan_test::object(plan::planApp(next_, seen_), "CronJob")["spec"]["suspend"], true);
}

TEST_P(HeldRelease, BalancersKeepTheServingHealthPath) {
    hold("{}", R"({"loadBalancer":{"algorithm":"RoundRobin"}})");
    next_.web.health.path = "/new";
    EXPECT_EQ(plan::Releases(next_, seen_).serving().web.health.path, "/healthz");
    endHold();
    EXPECT_EQ(plan::Releases(next_, seen_).serving().web.health.path, "/new");
}

TEST_P(HeldRelease, ANewZoneWaitsAndTheRunningPodsStay) {
    hold("{}", R"({"zones":[{"name":"a"}]})");
    for (const auto& intent : plan::planApp(next_, seen_).intents) {
        EXPECT_FALSE(intent.object["kind"] == "Deployment" &&
                     textAt(intent.object, "/metadata/name").starts_with("shop-web"));
    }
    EXPECT_THAT(removed(), IsEmpty());
}

TEST_P(HeldRelease, ARegionThatHandsOverStillStopsItsJobs) {
    hold(kPrograms, kPrograms);
    next_.status.web.edit();
    next_.status.geo.edit().drainingSince = seen_.now;
    EXPECT_THAT(removed(), testing::ElementsAre("CronJob/shop-job-old"));
}

INSTANTIATE_TEST_SUITE_P(EveryHold, HeldRelease,
                         testing::Values("MigrationDue", "MigrationRunning", "MigrationFailed",
                                         "Testing", "Withdrawn"),
                         [](const auto& one) { return one.param; });

}  // namespace
}  // namespace held_release_test
