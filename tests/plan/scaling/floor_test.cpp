// The autoscaler's minimum by requests in flight and by schedule.
#include "plan/web/floor.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>

#include "plan/objects.h"
#include "plan/simulation.h"
#include "runtime/time_zones.h"

namespace floor_test {
namespace {

using namespace plan_test;
using namespace std::chrono_literals;
using base::Json;
using testing::HasSubstr;

constexpr const char* kByRequests = R"("maxReplicas":20,"targetConcurrentRequests":5)";

api::ScalableApp scaled(const std::string& scaling, const std::string& spec = "{}") {
    return app(R"({"image":"shop:1","autoscaling":{)" + scaling + "}}", spec);
}

Json readyPod(const char* tier, const char* owner = "ReplicaSet") {
    return {{"apiVersion", "v1"},
            {"kind", "Pod"},
            {"metadata",
             {{"name", tier},
              {"labels", {{"scalableapp.dev/tier", tier}}},
              {"ownerReferences", Json::array({{{"kind", owner}, {"controller", true}}})}}},
            {"status",
             {{"phase", "Running"},
              {"podIP", "127.0.0.1"},
              {"conditions", Json::array({{{"type", "Ready"}, {"status", "True"}}})}}}};
}

std::string answerOfTheBundle(const std::string& name) {
    std::string out;
    std::getline(std::ifstream(CONTRACT "/current/answers/" + name + "-waits.json"), out);
    return out;
}

class Floor : public testing::Test {
  protected:
    void start(const api::ScalableApp& application) {
        cluster_.emplace(application);
        for (const auto& name : plan::timeZonesOf(application)) {
            cluster_->seen.timeZones[name] = runtime::findTimeZone(name);
        }
        cluster_->settle();
        step();
    }

    // The autoscalers' minimums together.
    int64_t step(std::chrono::seconds after = 0s) {
        cluster_->pass(after);
        cluster_->step();
        cluster_->app.remember(cluster_->last.status);
        int64_t out = 0;
        for (const auto& name : cluster_->names("HorizontalPodAutoscaler")) {
            out += minimumOf(name);
        }
        return out;
    }

    int64_t minimumOf(const std::string& name) {
        return autoscaler(name)["spec"]["minReplicas"].get<int64_t>();
    }
    Json& autoscaler(const std::string& name = "shop-web") {
        return *cluster_->find("HorizontalPodAutoscaler", name);
    }
    void requests(double mean, std::optional<double> peak = std::nullopt) {
        cluster_->seen.levels[plan::kRequestsGauge] = {.mean = mean, .peak = peak};
    }
    std::string status(const char* pointer) const {
        return base::textAt(cluster_->last.status, pointer);
    }
    int64_t at(const char* time) {
        EXPECT_TRUE(base::parseTime(time, cluster_->seen.now));
        return step();
    }

    std::optional<Simulation> cluster_;
};

TEST_F(Floor, FollowsTheMeanUpAndThePeakDown) {
    struct Row {
        std::chrono::seconds after;
        double mean;
        std::optional<double> peak;
        int64_t floor;
        const char* why;
    };
    const std::vector<Row> rows{{0s, 10, {}, 2, "two pods are enough"},
                                {2s, 10.5, {}, 3, "rounded up"},
                                {2s, 500, {}, 4, "twice the two"},
                                {14s, 500, {}, 4, "not within 15 s"},
                                {1s, 500, {}, 8, "doubled"},
                                {15s, 500, {}, 16, "doubled"},
                                {15s, 500, {}, 20, "maxReplicas"},
                                {15s, 0, {}, 20, "the operator has not watched for long enough"},
                                {15s, 0, 500, 20, "within the stabilization"},
                                {15s, 0, 31, 7, "the peak has fallen"},
                                {15s, 0, 90, 7, "a peak raises nothing"},
                                {15s, 0, 0, 2, "minReplicas"}};
    start(scaled(kByRequests));
    for (const auto& row : rows) {
        requests(row.mean, row.peak);
        EXPECT_EQ(step(row.after), row.floor) << row.why;
        EXPECT_EQ(cluster_->last.status["effective"]["web"]["minReplicas"], row.floor);
        EXPECT_EQ(status("/effective/web/minReplicasFrom"), row.floor > 2 ? "Requests" : "Spec");
    }
}

TEST_F(Floor, DoublesThePodsThatCpuHasAddedAndComesBackForMore) {
    start(scaled(kByRequests));
    (*cluster_->find("Deployment", "shop-web"))["spec"]["replicas"] = 6;
    requests(500);
    EXPECT_EQ(step(), 12);
    step(1s);
    EXPECT_EQ(plan::floorOf(cluster_->app, cluster_->seen).value().requeueAfter, 14100ms);
}

TEST_F(Floor, RaisesTheDeploymentsCountWithoutWaitingForTheAutoscaler) {
    start(scaled(kByRequests));
    EXPECT_THAT(cluster_->last.patches, testing::IsEmpty());
    requests(20);
    step();
    const auto operations = cluster_->last.patches.at(0).operations;
    EXPECT_EQ(operations.at(1), (Json{{"op", "test"}, {"path", "/spec/replicas"}, {"value", 2}}));
    EXPECT_EQ(operations.at(2),
              (Json{{"op", "replace"}, {"path", "/spec/replicas"}, {"value", 4}}));
    (*cluster_->find("Deployment", "shop-web"))["spec"]["replicas"] = 9;
    step();
    EXPECT_THAT(cluster_->last.patches, testing::IsEmpty()) << "CPU has asked for more";
}

TEST_F(Floor, ASteadyApplicationCausesNoReconcile) {
    start(scaled(kByRequests));
    requests(18, 18);
    step();
    EXPECT_EQ(step(1s), 4);
    const auto before = cluster_->last.status["web"]["scaling"];
    requests(7, 19);
    step(60s);
    EXPECT_EQ(cluster_->last.status["web"]["scaling"], before);
    EXPECT_FALSE(plan::floorOf(cluster_->app, cluster_->seen).value().requeueAfter);

    const auto gauge = plan::floorPolls(cluster_->app, cluster_->seen).at(0).gauge.value();
    EXPECT_EQ(gauge.read({200, R"({"inFlight":3,"queued":4,"breakerOpen":0})"}), 7);
    EXPECT_EQ(gauge.peakOver, 120s);
    EXPECT_EQ(gauge.digest({0, 16}), gauge.digest({20, 90}));
    EXPECT_NE(gauge.digest({0, 16}), gauge.digest({21, 90}));
    EXPECT_NE(gauge.digest({0, 16}), gauge.digest({0, 15}));
}

TEST_F(Floor, IsSplitOverTheZones) {
    start(scaled(R"("minReplicas":4,)" + std::string(kByRequests),
                 R"({"zones":[{"name":"a","weight":75},{"name":"off","weight":0},
                              {"name":"b","weight":25}]})"));
    requests(40);
    EXPECT_EQ(step(), 8);
    EXPECT_EQ(minimumOf("shop-web-a"), 6);
    cluster_->settle();
    cluster_->breakPods("shop-web-b");
    step();
    step(31s);
    EXPECT_EQ(minimumOf("shop-web-a"), 8) << "the other zone is lost";
}

TEST_F(Floor, StaysWithoutReadingsInMaintenanceWhilePausedAndWithoutAStatus) {
    start(scaled(kByRequests));
    requests(20);
    ASSERT_EQ(step(), 4);
    cluster_->seen.levels.clear();
    EXPECT_EQ(step(1h), 4);
    cluster_->app.remember(Json::object());
    EXPECT_EQ(step(), 4);

    requests(0, 0);
    cluster_->app.management = api::Management::Observe;
    step();
    EXPECT_EQ(cluster_->last.status["effective"]["web"]["minReplicas"], 4);
    cluster_->app.management = api::Management::Manage;
    cluster_->app.maintenance.enabled = true;
    EXPECT_EQ(step(), 4);
    cluster_->app.maintenance.enabled = false;
    EXPECT_EQ(step(), 2);
}

TEST_F(Floor, DoesNotRiseWhenMorePodsCannotHelp) {
    struct Row {
        const char* tier;
        const char* reason;  // null: it rises
        std::string poll;
        std::string answer;
        const char* falseCondition = "";
    };
    const std::vector<Row> rows{
        {"database", "DatabaseNotServing", "", "", "DatabaseReady"},
        {"pooler", "PoolerNotServing", "", "", "PoolerReady"},
        {"cache", "CacheNotServing", "", "", "CacheReady"},
        {"migration", "MigrationRunning", "", ""},
        {"database", "LockWaits", "web/waits/pg", answerOfTheBundle("member")},
        {"database", "ClientsWaitAtPooler", "web/waits/pooler", answerOfTheBundle("pooler")},
        {"loadBalancer", "CircuitOpen", "loadBalancer/load/lb",
         R"({"inFlight":0,"queued":0,"breakerOpen":1})"},
        {"one session of two pods", nullptr, "web/waits/pg", R"({"lockWaits":1})"},
        {"few of many clients", nullptr, "web/waits/pooler",
         R"({"clientsWaiting":9,"clients":91})"},
        {"database", "ClientsWaitAtPooler", "web/waits/pooler", R"({"clientsWaiting":1})"},
        {"an older pooler", nullptr, "web/waits/pooler", "{}"},
        {"an older member", nullptr, "web/waits/pg", R"({"state":"running","role":"primary"})"},
        {"a failed backup", nullptr, "", "", "BackupReady"}};
    for (const auto& row : rows) {
        SCOPED_TRACE(row.tier);
        start(scaled(kByRequests));
        requests(500);
        cluster_->seen.answers[row.poll] = {200, row.answer};
        cluster_->app.status.conditions.emplace_back().type = row.falseCondition;
        cluster_->app.status.conditions.back().status = "False";
        if (row.tier == std::string("migration")) {
            cluster_->seen.children.push_back(readyPod("migration", "Job"));
        }
        EXPECT_EQ(step(), row.reason == nullptr ? 4 : 2);
        const auto* held = condition(cluster_->last, "ScalingHeld");
        ASSERT_EQ(held != nullptr, row.reason != nullptr);
        if (held != nullptr) {
            EXPECT_EQ(held->reason, row.reason);
            EXPECT_THAT(held->message, HasSubstr(std::string(row.tier) + ": "));
            EXPECT_EQ(status("/web/scaling/held/tier"), row.tier);
        }
    }
}

TEST_F(Floor, AHoldOutlastsItsCauseAndIsToldOnce) {
    const auto events = [&] {
        return std::ranges::count(cluster_->last.events, "ScalingHeld", &plan::EventIntent::reason);
    };
    start(scaled(kByRequests));
    cluster_->seen.answers["web/waits/pooler"] = {200, answerOfTheBundle("pooler")};
    step();
    EXPECT_EQ(condition(cluster_->last, "ScalingHeld"), nullptr) << "no more pods are wanted";
    requests(500);
    step();
    EXPECT_EQ(events(), 1);
    cluster_->seen.answers.clear();
    EXPECT_EQ(step(60s), 2);
    EXPECT_EQ(step(14s), 2);
    EXPECT_EQ(events(), 0);
    EXPECT_LE(cluster_->last.requeueAfter.value(), 3s);
    EXPECT_EQ(step(1s), 4);
    EXPECT_EQ(condition(cluster_->last, "ScalingHeld"), nullptr);
}

TEST_F(Floor, AsksMembersAndPoolersOnlyWithATarget) {
    const plan::Observed seen{
        .children = {readyPod("database", "StatefulSet"), readyPod("sharding", "Job"),
                     readyPod("pooler"), readyPod("cache", "StatefulSet")},
        .now = clockStart()};
    constexpr const char* kPooled = R"({"database":{"pooler":{}}})";
    std::vector<std::string> asked;
    for (const auto& poll : plan::floorPolls(scaled(kByRequests, kPooled), seen)) {
        asked.push_back(poll.id + poll.path);
    }
    EXPECT_THAT(asked, testing::ElementsAre("web/waits/pooler/waits", "web/waits/database/waits"));
    EXPECT_TRUE(plan::floorPolls(scaled(R"("maxReplicas":20)", kPooled), seen).empty());
}

constexpr const char* kMornings = R"("maxReplicas":20,"schedules":[
    {"start":"30 8 * * MON-FRI","minutes":120,"minReplicas":10},
    {"start":"0 10 * * *","minutes":60,"minReplicas":6},
    {"start":"30 2 * * *","minutes":45,"minReplicas":3,"timeZone":"Europe/Berlin"}])";

TEST_F(Floor, TheHighestActiveScheduleCounts) {
    const std::vector<std::pair<const char*, int64_t>> rows{
        {"2027-02-01T08:29:59Z", 2},
        {"2027-02-01T08:30:00Z", 10},
        {"2027-02-01T10:29:59Z", 10},
        {"2027-02-01T10:30:00Z", 6},
        {"2027-02-01T11:00:00Z", 2},
        {"2027-02-06T09:00:00Z", 2},  // a Saturday
        // In Berlin 03:00 follows 01:59.
        {"2027-03-28T00:59:00Z", 2},
        {"2027-03-28T01:00:00Z", 3},
        {"2027-03-28T01:44:00Z", 3},
        {"2027-03-28T01:45:00Z", 2},
        // In Berlin 02:30 is at 00:30 and at 01:30.
        {"2027-10-31T00:30:00Z", 3},
        {"2027-10-31T01:14:00Z", 3},
        {"2027-10-31T01:15:00Z", 2},
        {"2027-10-31T01:30:00Z", 2}};
    start(scaled(kMornings));
    for (const auto& [time, floor] : rows) {
        EXPECT_EQ(at(time), floor) << time;
        EXPECT_EQ(status("/effective/web/minReplicasFrom"), floor > 2 ? "Schedule" : "Spec");
    }
}

TEST_F(Floor, AScheduleComesBackAtItsStartAndEndAndLeavesTheApplicationReady) {
    start(scaled(kMornings));
    at("2027-02-06T09:00:00Z");
    EXPECT_EQ(cluster_->last.requeueAfter, 1h + 100ms);
    EXPECT_EQ(at("2027-02-06T10:15:00Z"), 6);
    EXPECT_EQ(cluster_->last.requeueAfter, 45min + 100ms);
    EXPECT_EQ(condition(cluster_->last, "Ready")->status, "True");
}

TEST_F(Floor, RequestsCountWhenTheyAskForMoreThanASchedule) {
    start(scaled(R"("targetConcurrentRequests":5,)" + std::string(kMornings)));
    requests(20);
    EXPECT_EQ(at("2027-02-06T10:15:00Z"), 6);
    requests(40);
    EXPECT_EQ(step(15s), 8);
    EXPECT_EQ(status("/effective/web/minReplicasFrom"), "Requests");
}

TEST_F(Floor, ABadScheduleIsRefusedAndTheOthersCount) {
    const std::vector<std::pair<api::ScalingSchedule, const char*>> rows{
        {{"0 8 * * *", 1, 3, "Europe/Nowhere"},
         "schedules[3].timeZone` \"Europe/Nowhere\" is not a known time zone"},
        {{"0 9-5 * * *", 1, 3}, R"(schedules[3].start` "0 9-5 * * *": in the field hour)"},
        {{"0 8 30 2 *", 1, 3}, "no such day exists"}};
    for (const auto& [schedule, message] : rows) {
        auto application = scaled(kMornings);
        application.web.autoscaling->schedules.push_back(schedule);
        start(application);
        EXPECT_EQ(at("2027-02-01T09:00:00Z"), 10);
        const auto* stalled = condition(cluster_->last, "Stalled");
        ASSERT_NE(stalled, nullptr);
        EXPECT_EQ(stalled->reason, "InvalidSchedule");
        EXPECT_THAT(stalled->message, HasSubstr(message));
    }
}

TEST_F(Floor, WithoutMetricsTheOperatorRemovesOnlyThePodsThatItAdded) {
    struct Row {
        const char* active;
        int64_t pods;
        size_t patches;
    };
    for (const auto& row : {Row{"True", 6, 0}, Row{"False", 9, 0}, Row{"False", 6, 1}}) {
        start(scaled(kMornings));
        at("2027-02-06T10:15:00Z");
        (*cluster_->find("Deployment", "shop-web"))["spec"]["replicas"] = row.pods;
        cluster_->settle();
        autoscaler()["status"]["conditions"] =
            Json::array({{{"type", "ScalingActive"},
                          {"status", row.active},
                          {"reason", "FailedGetContainerResourceMetric"},
                          {"lastTransitionTime", "2027-02-06T10:00:00Z"}}});
        at("2027-02-06T11:00:00Z");
        ASSERT_EQ(cluster_->last.patches.size(), row.patches) << row.active << row.pods;
    }
    EXPECT_EQ(cluster_->last.patches[0].operations.back()["value"], 2);
    EXPECT_EQ(condition(cluster_->last, "Ready")->status, "True");
    EXPECT_THAT(condition(cluster_->last, "AutoscalingActive")->message,
                HasSubstr("only requests and schedules change"));
}

TEST(CronExpressions, TheOfflineCheckNamesTheWrongField) {
    const auto manifest = *base::parseJson(R"({"apiVersion":"scalableapp.dev/v1alpha1",
        "kind":"ScalableApp","metadata":{"name":"shop"},"spec":{"web":{"image":"shop:1"},
        "jobs":[{"name":"report","command":["report"],"schedule":"0 24 * * *"}]}})");
    const auto checked = api::parseScalableApp(manifest);
    ASSERT_FALSE(checked);
    EXPECT_THAT(checked.error().message, HasSubstr(R"(in the field hour, "24" does not fit)"));
    EXPECT_TRUE(api::parseScalableApp(manifest, api::UnknownFields::Ignore));
}

}  // namespace
}  // namespace floor_test
