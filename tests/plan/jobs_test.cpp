// Runs of scheduled jobs: their deadline, their retries, and what the status says of them.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "plan/objects.h"

namespace {

using namespace std::chrono_literals;
using base::Json;
using plan_test::condition;
using testing::AllOf;
using testing::ElementsAre;
using testing::Field;
using testing::HasSubstr;
using testing::IsEmpty;

constexpr const char* kWithoutNode = R"({"phase":"Pending","conditions":[{"type":"PodScheduled",
    "status":"False","message":"6 node(s) didn't match Pod's node affinity/selector."}]})";
constexpr const char* kRunning =
    R"({"phase":"Running","containerStatuses":[{"name":"task","state":{"running":{}}}]})";

class JobRuns : public testing::Test {
  protected:
    static api::ScalableApp reporting(const std::string& more = "") {
        return plan_test::app(R"({"image":"shop:1"})",
                              R"({"jobs":[{"name":"report","schedule":"@daily","command":["r"],
                                  "timeoutSeconds":60)" +
                                  more + "}]}");
    }

    // A run that begins now, as the CronJob makes it.
    void start(const std::string& name, const char* podStatus) {
        Json job = (*plan_test::find(seen, "CronJob"))["spec"]["jobTemplate"];
        job["kind"] = "Job";
        job["metadata"].update(
            {{"name", name}, {"uid", name}, {"creationTimestamp", base::formatTime(seen.now)}});
        Json pod{{"kind", "Pod"}, {"metadata", job["metadata"]}};
        pod["metadata"]["ownerReferences"] = Json::array({{{"uid", name}, {"controller", true}}});
        pod["status"] = *base::parseJson(podStatus);
        seen.children.push_back(job);
        seen.children.push_back(pod);
    }
    void end(const std::string& name, const char* how, const char* reason = "") {
        (*plan_test::find(seen, "Job", name))["status"]["conditions"] =
            Json::array({{{"type", how}, {"status", "True"}, {"reason", reason}}});
    }
    plan::Plan look() {
        auto plan = plan::planApp(shop, seen);
        shop.remember(plan.status);
        return plan;
    }
    std::string told() { return condition(look(), "JobsSucceeded")->message; }

    api::ScalableApp shop = reporting();
    plan::Observed seen = plan_test::seenAfter(shop);
};

TEST_F(JobRuns, HaveADeadlineAndTheirRetries) {
    auto specOf = [&](const api::ScalableApp& app) {
        return plan_test::object(plan::planApp(app, seen),
                                 "CronJob")["spec"]["jobTemplate"]["spec"];
    };
    EXPECT_EQ(specOf(shop)["activeDeadlineSeconds"], 65);
    EXPECT_EQ(specOf(shop)["template"]["spec"]["activeDeadlineSeconds"], 60);
    EXPECT_EQ(specOf(shop)["backoffLimit"], 0);
    EXPECT_EQ(specOf(reporting(R"(,"retries":2)"))["backoffLimit"], 2);
}

TEST_F(JobRuns, ThatCannotStartAreNamed) {
    start("report-1", kWithoutNode);
    EXPECT_THAT(told(), AllOf(HasSubstr("jobs/report: Unschedulable: run report-1 cannot start"),
                              HasSubstr("`jobs[].overrides.nodeSelector`")));
    EXPECT_EQ(condition(look(), "Ready")->status, api::kTrue);
    seen.children.pop_back();
    end("report-1", "Failed", "DeadlineExceeded");
    EXPECT_THAT(told(), HasSubstr("did not finish within `jobs[].timeoutSeconds` (60)"));
}

TEST_F(JobRuns, AFailureStandsUntilARunSucceeds) {
    start("report-1", R"({"phase":"Failed","containerStatuses":[{"name":"task",
        "state":{"terminated":{"exitCode":2,"message":"no such table\n"}}}]})");
    end("report-1", "Failed");
    seen.now += 24h;
    start("report-2", kRunning);
    EXPECT_THAT(told(), HasSubstr("exit code 2 of container task: no such table"));
    end("report-2", "Complete");
    EXPECT_EQ(told(), "1 job on schedule");
}

TEST_F(JobRuns, FinishWhenTheirJobIsRemoved) {
    start("report-1", kRunning);
    look();
    shop.jobs.clear();
    for (int i = 0; i < 2; ++i) {
        auto plan = look();
        EXPECT_THAT(plan.removals, IsEmpty());
        EXPECT_EQ(plan_test::object(plan, "CronJob")["spec"]["suspend"], true);
    }
    end("report-1", "Complete");
    EXPECT_THAT(look().removals, ElementsAre(Field(&plan::Removal::kind, "CronJob")));
    EXPECT_FALSE(look().status.contains("jobs"));
}

}  // namespace
