// What runs once before the first pod of a release, and what runs on a schedule.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "plan/diff.h"
#include "plan/objects.h"

namespace {

using namespace plan_test;
using base::Json;
using namespace std::chrono_literals;
using testing::HasSubstr;
using testing::Not;

constexpr const char* kMigrates = R"({"migration":{"command":["bin/migrate"]}})";

Json* migrationJobOf(plan::Observed& seen) {
    return find(seen, "Job");
}

void endJob(Json& job, const char* how) {
    job["status"]["conditions"] = Json::array(
        {{{"type", how}, {"status", "True"}, {"lastTransitionTime", "2027-01-15T08:00:00Z"}}});
}

bool removesKind(const plan::Plan& plan, const std::string& kind) {
    return std::any_of(plan.removals.begin(), plan.removals.end(),
                       [&](const plan::Removal& removal) { return removal.kind == kind; });
}

std::string plannedWebImage(const plan::Plan& plan) {
    return base::textAt(object(plan, "Deployment"), "/spec/template/spec/containers/0/image");
}

// The first release runs, and a second one is asked for.
struct NextRelease {
    api::ScalableApp next = app(R"({"image":"shop:2"})", kMigrates);
    plan::Observed seen = afterFirst();

    static plan::Observed afterFirst() {
        auto first = app(R"({"image":"shop:1"})");
        auto out = seenAfter(first);
        out.children.push_back(object(plan::planApp(first, out), plan::kReleaseStoreKind));
        auto job = object(plan::planApp(app(R"({"image":"shop:1"})", kMigrates), out), "Job");
        endJob(job, "Complete");
        out.children.push_back(job);
        return out;
    }
    // The job of the second release, as made.
    Json& begin() {
        auto job = object(plan::planApp(next, seen), "Job");
        EXPECT_FALSE(job.is_null());
        job["metadata"]["uid"] = "second";
        seen.children.push_back(job);
        return seen.children.back();
    }
};

TEST(Migration, HasWhatThePodsHave) {
    auto plan =
        plan::planApp(app(R"({"image":"shop:1","env":[{"name":"A","value":"1"}],
                "resources":{"limits":{"memory":"64Mi"}},
                "overrides":{"serviceAccountName":"shop"}})",
                          R"({"migration":{"command":["bin/migrate","up"],"timeoutSeconds":60}})"),
                      {.children = {}, .now = clockStart()});
    auto job = object(plan, "Job");
    const auto& pod = job["spec"]["template"]["spec"];
    const auto& container = pod["containers"][0];
    EXPECT_EQ(container["image"], "shop:1");
    EXPECT_EQ(container["command"], Json::array({"bin/migrate", "up"}));
    EXPECT_EQ(container["env"][0]["name"], "A");
    EXPECT_EQ(container["resources"]["limits"]["memory"], "64Mi");
    EXPECT_EQ(pod["serviceAccountName"], "shop");
    EXPECT_EQ(pod["activeDeadlineSeconds"], 60);
    EXPECT_EQ(job["spec"]["backoffLimit"], 0);
}

TEST(Migration, ArgsGoToTheEntrypointAndOtherArgsRunAgain) {
    const auto jobWith = [](const std::string& args) {
        const auto shop = app(R"({"image":"shop:1"})", R"({"migration":{"args":)" + args + "}}");
        return object(plan::planApp(shop, {.children = {}, .now = clockStart()}), "Job");
    };
    auto job = jobWith(R"(["up"])");
    auto container = job["spec"]["template"]["spec"]["containers"][0];
    EXPECT_FALSE(container.contains("command"));
    EXPECT_EQ(container["args"], Json::array({"up"}));
    EXPECT_NE(jobWith(R"(["up","--all"])")["metadata"]["name"], job["metadata"]["name"]);
}

TEST(Migration, ComesBeforeTheFirstPod) {
    auto shop = app(R"({"image":"shop:1","autoscaling":{"maxReplicas":3}})", kMigrates);
    plan::Observed seen{.children = {}, .now = clockStart()};
    auto before = plan::planApp(shop, seen);
    EXPECT_TRUE(object(before, "Deployment").is_null());
    EXPECT_TRUE(object(before, "HorizontalPodAutoscaler").is_null());
    seen.children.push_back(object(before, "Job"));
    EXPECT_TRUE(object(plan::planApp(shop, seen), "Deployment").is_null());
    endJob(*migrationJobOf(seen), "Complete");
    auto after = plan::planApp(shop, seen);
    EXPECT_FALSE(object(after, "Deployment").is_null());
    EXPECT_EQ(condition(after, "Migrated")->status, api::kTrue);
}

TEST(Migration, ItsEndIsOneEvent) {
    NextRelease release;
    auto& job = release.begin();
    const auto reported = [&] {
        const auto plan = plan::planApp(release.next, release.seen);
        remember(release.next, plan);
        return std::ranges::count(plan.events, "Migrated", &plan::EventIntent::reason);
    };
    EXPECT_EQ(reported(), 0);
    endJob(job, "Complete");
    EXPECT_EQ(reported(), 1);
    EXPECT_EQ(reported(), 0);
}

TEST(Migration, WaitsForTheDatabase) {
    auto plan = plan::planApp(
        app(R"({"image":"shop:1"})", R"({"database":{},"migration":{"command":["bin/migrate"]}})"),
        {.children = {}, .now = clockStart()});
    EXPECT_TRUE(object(plan, "Job").is_null());
    EXPECT_EQ(condition(plan, "Migrated")->reason, "WaitingForServers");
}

TEST(Migration, HoldsTheReleaseAndNotThePods) {
    NextRelease release;
    release.begin();
    auto during = plan::planApp(release.next, release.seen);
    EXPECT_EQ(plannedWebImage(during), "shop:1");
    EXPECT_FALSE(removesKind(during, "Deployment"));
    EXPECT_FALSE(removesKind(during, "Job"));
    endJob(release.seen.children.back(), "Complete");
    auto after = plan::planApp(release.next, release.seen);
    EXPECT_EQ(object(after, "Deployment")["spec"]["template"]["spec"]["containers"][0]["image"],
              "shop:2");
}

TEST(Migration, ThatFailsIsTheCause) {
    NextRelease release;
    endJob(release.begin(), "Failed");
    release.seen.children.push_back(*base::parseJson(
        R"({"kind":"Pod","metadata":{"name":"p","labels":{"scalableapp.dev/tier":"migration"},
            "ownerReferences":[{"uid":"second","controller":true}]},
            "status":{"phase":"Failed","containerStatuses":[
                {"name":"task","state":{"terminated":{"exitCode":3}}}]}})"));
    auto plan = plan::planApp(release.next, release.seen);
    EXPECT_EQ(plannedWebImage(plan), "shop:1");
    EXPECT_FALSE(removesKind(plan, "Deployment"));
    const auto* ready = condition(plan, "Ready");
    EXPECT_EQ(ready->reason, "MigrationFailed");
    EXPECT_THAT(ready->message, HasSubstr("exit code 3"));
    EXPECT_THAT(ready->message, HasSubstr("kubectl logs -n ns job/shop-migration-"));
    EXPECT_THAT(ready->message, HasSubstr("kubectl delete job -n ns " +
                                          base::textAt(plan.status, "/migration/job")));
    EXPECT_EQ(condition(plan, "Stalled")->status, api::kTrue);
}

// A Job counts as failed only when all has ended, and a sidecar may take half a minute for that.
TEST(Migration, ThatFailsIsTheCauseAtOnceAndNoSidecarIs) {
    NextRelease release;
    release.begin();
    release.seen.children.push_back(*base::parseJson(
        R"({"kind":"Pod","metadata":{"name":"p","labels":{"scalableapp.dev/tier":"migration"},
            "ownerReferences":[{"uid":"second","controller":true}]},
            "status":{"phase":"Running","initContainerStatuses":[
                {"name":"shipper","state":{"terminated":{"exitCode":137}}}],
            "containerStatuses":[{"name":"task","state":{"terminated":{"exitCode":3}}}]}})"));
    auto plan = plan::planApp(release.next, release.seen);
    EXPECT_EQ(condition(plan, "Ready")->reason, "MigrationFailed");
    EXPECT_THAT(condition(plan, "Ready")->message, HasSubstr("exit code 3 of container task"));
    // It had to leave its node, and is made anew.
    release.seen.children.back()["status"]["conditions"] =
        Json::array({{{"type", "DisruptionTarget"}, {"status", "True"}}});
    EXPECT_NE(condition(plan::planApp(release.next, release.seen), "Ready")->reason,
              "MigrationFailed");
}

TEST(Migration, ThatFailedRunsAgainWithAnotherEnvironment) {
    NextRelease release;
    endJob(release.begin(), "Failed");
    EXPECT_FALSE(removesKind(plan::planApp(release.next, release.seen), "Job"));
    auto mended = app(R"({"image":"shop:2","env":[{"name":"A","value":"1"}]})", kMigrates);
    EXPECT_TRUE(removesKind(plan::planApp(mended, release.seen), "Job"));
    release.seen.children.pop_back();
    EXPECT_FALSE(object(plan::planApp(mended, release.seen), "Job").is_null());
}

TEST(Migration, TheWayBackMigratesNotAgain) {
    NextRelease release;
    endJob(release.begin(), "Complete");
    auto back = plan::planApp(app(R"({"image":"shop:1"})", kMigrates), release.seen);
    EXPECT_TRUE(object(back, "Job").is_null());
    EXPECT_FALSE(object(back, "Deployment").is_null());
    EXPECT_FALSE(removesKind(back, "Job"));
}

TEST(Migration, WorkersAndJobsWaitToo) {
    auto shop = app(R"({"image":"shop:1"})",
                    R"({"migration":{"command":["bin/migrate"]},
                        "jobs":[{"name":"report","schedule":"0 6 * * *","command":["r"]}],
                        "queue":{"queues":[{"name":"q"}]},"workers":[{"name":"w","queue":"q"}]})");
    auto plan = plan::planApp(shop, {.children = {}, .now = clockStart()});
    EXPECT_TRUE(object(plan, "CronJob").is_null());
    EXPECT_TRUE(object(plan, "Deployment").is_null());
}

// --- a release that comes while a migration runs

constexpr const char* kRuns =
    R"({"phase":"Running","conditions":[{"type":"Ready","status":"True"}],
        "containerStatuses":[{"name":"task","ready":true,"state":{"running":{}}}]})";
constexpr const char* kHasNoImage =
    R"({"phase":"Pending","containerStatuses":[{"name":"task","image":"shop:2",
        "state":{"waiting":{"reason":"ImagePullBackOff","message":"not found"}}}]})";

void addMigrationPod(plan::Observed& seen, const char* status) {
    auto pod = *base::parseJson(R"({"kind":"Pod","metadata":{"name":"p",
        "labels":{"scalableapp.dev/tier":"migration"},"ownerReferences":[{"uid":"second","controller":true}]}})");
    pod["status"] = *base::parseJson(status);
    seen.children.push_back(pod);
}

TEST(Migration, ThatRunsIsLeftToEndAndTheNextWaits) {
    NextRelease release;
    auto name = base::textAt(release.begin(), "/metadata/name");
    auto third = app(R"({"image":"shop:3"})", kMigrates);
    EXPECT_FALSE(removesKind(plan::planApp(third, release.seen), "Job")) << "its pod is being made";
    addMigrationPod(release.seen, kRuns);
    auto during = plan::planApp(third, release.seen);
    EXPECT_FALSE(removesKind(during, "Job"));
    EXPECT_TRUE(object(during, "Job").is_null());
    EXPECT_EQ(condition(during, "Ready")->reason, "WaitingForEarlierMigration");
    EXPECT_THAT(condition(during, "Ready")->message, HasSubstr("delete job -n ns " + name));
    release.seen.children.back()["status"] = {{"phase", "Succeeded"}};
    endJob(*find(release.seen, "Job", name), "Complete");
    EXPECT_FALSE(object(plan::planApp(third, release.seen), "Job").is_null());
}

TEST(Migration, ThatRunsOutlivesARollbackAndItsRemovalFromTheSpec) {
    NextRelease release;
    release.begin();
    addMigrationPod(release.seen, kRuns);
    for (const auto& other : {app(R"({"image":"shop:1"})", kMigrates), app()}) {
        for (const auto& removal : plan::planApp(other, release.seen).removals) {
            EXPECT_NE(removal.uid, "second");
        }
    }
}

TEST(Migration, WaitsForThePodOfADeletedJob) {
    NextRelease release;
    addMigrationPod(release.seen, kRuns);
    auto plan = plan::planApp(release.next, release.seen);
    EXPECT_TRUE(object(plan, "Job").is_null());
    EXPECT_THAT(condition(plan, "Ready")->message, HasSubstr("waits for pod p"));
}

TEST(Migration, ThatCannotStartGivesWayToACorrection) {
    NextRelease release;
    release.begin();
    addMigrationPod(release.seen, kHasNoImage);
    auto stuck = plan::planApp(release.next, release.seen);
    EXPECT_FALSE(removesKind(stuck, "Job"));
    EXPECT_THAT(condition(stuck, "Ready")->message, HasSubstr("correct `web.image`"));
    for (const auto& corrected :
         {app(R"({"image":"shop:3"})", kMigrates),
          app(R"({"image":"shop:2"})",
              R"({"runAsUser":1000,"migration":{"command":["bin/migrate"]}})")}) {
        EXPECT_TRUE(removesKind(plan::planApp(corrected, release.seen), "Job"));
    }
}

// --- retries

// The migration of the second release, which has just failed with this log.
struct FailedRelease : NextRelease {
    explicit FailedRelease(std::string text) : log(std::move(text)) { runAndFail(); }

    void runAndFail() {
        auto& job = begin();
        job["metadata"]["creationTimestamp"] = base::formatTime(seen.now - 20s);
        endJob(job, "Failed");
        addMigrationPod(seen, R"({"phase":"Failed"})");
        Json end{{"exitCode", 1}, {"message", log}, {"finishedAt", base::formatTime(seen.now)}};
        seen.children.back()["status"]["containerStatuses"] =
            Json::array({{{"name", "task"}, {"state", {{"terminated", end}}}}});
    }
    plan::Plan look() {
        auto plan = plan::planApp(next, seen);
        remember(next, plan);
        next.remember(plan.status);
        return plan;
    }
    void deleteJobAndPod() { seen.children.resize(seen.children.size() - 2); }

    std::string log;
};

TEST(Migration, ThatLostItsServerIsRetriedThreeTimes) {
    FailedRelease release("OperationalError: server closed the connection unexpectedly\n");
    for (int retry = 1; retry <= 3; ++retry) {
        auto waiting = release.look();
        EXPECT_FALSE(removesKind(waiting, "Job")) << "it backs off";
        EXPECT_EQ(condition(waiting, "Stalled"), nullptr);
        EXPECT_THAT(condition(waiting, "Ready")->message,
                    HasSubstr("retry " + std::to_string(retry) + " of 3"));
        release.seen.now += retry * 10s;
        EXPECT_TRUE(removesKind(release.look(), "Job"));
        release.deleteJobAndPod();
        release.look();
        release.runAndFail();
    }
    release.seen.now += 1h;
    auto last = release.look();
    EXPECT_FALSE(removesKind(last, "Job"));
    EXPECT_EQ(condition(last, "Ready")->reason, "MigrationFailed");
    release.deleteJobAndPod();
    EXPECT_EQ(object(release.look(), "Job")["metadata"]["annotations"]["scalableapp.dev/retries"],
              "0");
}

TEST(Migration, IsRetriedOnlyForAnOutageWhileItRan) {
    auto isRetried = [](std::chrono::seconds databaseChanged) {
        FailedRelease release("it failed\n");
        release.next.status.conditions = {
            {.type = "DatabaseReady",
             .status = api::kTrue,
             .reason = "Serving",
             .message = "",
             .observedGeneration = 1,
             .lastTransitionTime = base::formatTime(release.seen.now + databaseChanged)}};
        release.seen.now += 1h;
        return removesKind(release.look(), "Job");
    };
    EXPECT_FALSE(isRetried(-20s));
    EXPECT_TRUE(isRetried(-5s));
    EXPECT_TRUE(isRetried(30s));
    EXPECT_FALSE(isRetried(10min));
}

TEST(Migration, IsRetriedOnlyOnceTheServersAreBack) {
    FailedRelease release("connection refused\n");
    release.deleteJobAndPod();
    release.next =
        app(R"({"image":"shop:2"})", R"({"database":{},"migration":{"command":["bin/migrate"]}})");
    release.seen.assumeServing = true;
    release.runAndFail();
    release.seen.assumeServing = false;
    release.seen.now += 1h;
    auto plan = release.look();
    EXPECT_FALSE(removesKind(plan, "Job"));
    EXPECT_EQ(condition(plan, "Migrated")->reason, "WaitingForServers");
}

TEST(Migration, KeepsItsLastLogLinesWhenThePodIsGone) {
    FailedRelease release("using postgres://app:geheim@db/app\nERROR: no column total\ndone\n");
    const auto lines =
        Json::array({"using postgres://app:***@db/app", "ERROR: no column total", "done"});
    EXPECT_EQ(release.look().status["migration"]["lastLogLines"], lines);
    release.seen.children.pop_back();
    auto plan = release.look();
    EXPECT_EQ(plan.status["migration"]["lastLogLines"], lines);
    EXPECT_THAT(condition(plan, "Ready")->message, HasSubstr("ERROR: no column total"));
    EXPECT_THAT(condition(plan, "Ready")->message, Not(HasSubstr("kubectl logs")));
    release.next = app(R"({"image":"shop:3"})", kMigrates);
    release.next.remember(plan.status);
    EXPECT_FALSE(release.look().status["migration"].contains("lastLogLines"));
}

TEST(Migration, ThatGetsNoConnectionSlotSaysSo) {
    FailedRelease release("FATAL:  sorry, too many clients already\n");
    EXPECT_THAT(condition(release.look(), "Ready")->message, HasSubstr("add `database.pooler`"));
}

TEST(Migration, ThatFailedUnderAnOlderOperatorIsNotRunAgain) {
    NextRelease release;
    auto& job = release.begin();
    job["metadata"].erase("uid");
    job["metadata"].erase("annotations");
    job["spec"]["template"]["spec"]["containers"][0].erase("terminationMessagePolicy");
    auto hash = plan::intentHash(job);
    job["metadata"]["annotations"][plan::kHashAnnotation] = hash;
    endJob(job, "Failed");
    EXPECT_FALSE(removesKind(plan::planApp(release.next, release.seen), "Job"));
}

constexpr const char* kReports =
    R"({"jobs":[{"name":"report","schedule":"0 6 * * *","timeZone":"Europe/Berlin",
                 "command":["bin/report"],"timeoutSeconds":60}]})";

TEST(Jobs, AreCronJobsOfTheApplication) {
    auto job = object(plan::planApp(app(R"({"image":"shop:1"})", kReports),
                                    {.children = {}, .now = clockStart()}),
                      "CronJob");
    EXPECT_EQ(job["metadata"]["name"], "shop-job-report");
    EXPECT_EQ(job["spec"]["schedule"], "0 6 * * *");
    EXPECT_EQ(job["spec"]["timeZone"], "Europe/Berlin");
    const auto& pod = job["spec"]["jobTemplate"]["spec"]["template"];
    EXPECT_EQ(pod["spec"]["containers"][0]["image"], "shop:1");
    EXPECT_EQ(pod["spec"]["containers"][0]["command"], Json::array({"bin/report"}));
    // Else the web tier's Service would lead to it.
    EXPECT_EQ(pod["metadata"]["labels"]["scalableapp.dev/tier"], "jobs");
}

TEST(Jobs, ThatFailAreToldWhileTheApplicationIsReady) {
    auto shop = app(R"({"image":"shop:1"})", kReports);
    auto seen = seenAfter(shop);
    EXPECT_EQ(condition(plan::planApp(shop, seen), "JobsSucceeded")->status, api::kTrue);
    auto run = [&](const char* name, const char* at, const char* how) {
        Json job{
            {"kind", "Job"},
            {"metadata",
             {{"name", name},
              {"creationTimestamp", at},
              {"labels", {{"scalableapp.dev/tier", "jobs"}, {"scalableapp.dev/role", "report"}}}}}};
        endJob(job, how);
        seen.children.push_back(job);
    };
    run("shop-job-report-1", "2027-01-15T06:00:00Z", "Failed");
    auto plan = plan::planApp(shop, seen);
    EXPECT_EQ(condition(plan, "JobsSucceeded")->status, api::kFalse);
    EXPECT_THAT(condition(plan, "JobsSucceeded")->message, HasSubstr("job/shop-job-report-1"));
    EXPECT_EQ(condition(plan, "Ready")->status, api::kTrue);
    run("shop-job-report-2", "2027-01-16T06:00:00Z", "Complete");
    EXPECT_EQ(condition(plan::planApp(shop, seen), "JobsSucceeded")->status, api::kTrue);
}

}  // namespace
