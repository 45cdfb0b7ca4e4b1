// What runs in each region, given what the database's members report.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>

#include "plan/common/region.h"
#include "plan/database/members.h"
#include "plan/database/regions/settings.h"
#include "plan/loadbalancer/haproxy/regions.h"
#include "plan/plan.h"
#include "plan/release/migrated.h"
#include "plan/tier.h"

namespace {

using namespace database_test;
using base::Json;
using base::textAt;
using testing::HasSubstr;

constexpr const char* kFollowing =
    R"({"state":"Following","writable":false,"primary":"east","term":1,"inSync":true,"behindBytes":0})";
constexpr const char* kLeading =
    R"({"state":"Primary","writable":true,"primary":"west","term":2,"inSync":true,"behindBytes":0})";

class Regions : public testing::Test {
  protected:
    void ask(const std::string& primary, const std::string& more = "") {
        auto next = app(
            R"({"replicas":2,"backup":{},"pooler":{},"roles":[{"name":"report","access":"ReadOnly"}]})",
            R"({"loadBalancer":{"algorithm":"RoundRobin"},"workers":[{"name":"w"}],
                "jobs":[{"name":"j","schedule":"@daily","command":["j"]}],)" +
                more + R"("geo":{"region":"west","primary":)" + primary + R"(,"regions":[
                {"name":"east","database":"db.east:5432","web":"https://east.example"},
                {"name":"west","database":"db.west:5432","web":"https://west.example"}]}})");
        next.remember(api::toJson(spec_.status));
        spec_ = std::move(next);
    }

    void report(const std::string& tag, const std::string& changes = "{}") {
        Json region = *base::parseJson(tag);
        region.update(*base::parseJson(changes));
        const bool writes = region.value("writable", false);
        const Json tags{{"region", region}, {"login", "Works"}};
        for (int i = 0; i < 3; ++i) {
            seen_ = running(spec_,
                            {{writes ? "leader" : "standby_leader", {.tags = base::dumpJson(tags)}},
                             {writes ? "sync_standby" : "replica"},
                             {"replica"}});
            beforePlan();
            plan_ = plan::planApp(spec_, seen_);
            spec_.remember(plan_.status);
            afterPlan();
        }
    }

    virtual void beforePlan() {}
    virtual void afterPlan() {}

    bool has(const std::string& kind, const std::string& name) const {
        return find(plan_, kind, name) != nullptr;
    }

    std::string said(const char* type, const char* field = "reason") const {
        return conditionOf(plan_, type, field);
    }

    api::ScalableApp spec_;
    plan::Observed seen_;
    plan::Plan plan_;
};

TEST_F(Regions, OnlyThePrimaryOneRunsWorkersJobsAndBackupsWhateverItsManifestSays) {
    ask(R"({"region":"east"})");
    for (const bool writes : {false, true}) {
        report(writes ? kLeading : kFollowing);
        EXPECT_EQ(has("Deployment", "shop-worker-w"), writes);
        EXPECT_EQ(has("CronJob", "shop-job-j"), writes);
        EXPECT_EQ(has("CronJob", "shop-backup"), writes);
        EXPECT_EQ(said("DatabaseReady", "status"), "True");
        EXPECT_EQ(said("RegionsInSync", "status"), "True");
        EXPECT_EQ(textAt(plan_.status, "/database/members/0/role"),
                  writes ? "Primary" : "StandbyLeader");
    }
    EXPECT_THAT(said("RegionsInSync", "message"), HasSubstr("newer than `geo.primary`"));
}

TEST_F(Regions, OneThatFollowsInventsNoLogin) {
    ask(R"({"region":"east"})");
    std::vector<std::string> names;
    for (const auto& secret : plan::planApp(spec_, {.children = {}, .now = {}}).secrets) {
        names.push_back(textAt(secret.object, "/metadata/name"));
    }
    EXPECT_THAT(names, testing::UnorderedElementsAre("shop-pg", "shop-pg-ca"));
}

TEST_F(Regions, AReleaseWaitsForItsMigrationToArrive) {
    ask(R"({"region":"east"})", R"("migration":{"command":["migrate"]},)");
    const auto release = plan::migrationName(spec_);
    report(kFollowing, R"({"release":""})");
    EXPECT_EQ(said("Migrated"), "WaitingForPrimaryRegion");
    EXPECT_FALSE(has("Deployment", "shop-web") || has("Job", release));
    for (const auto* tag : {kFollowing, kLeading}) {
        report(tag, base::dumpJson({{"release", release}}));
        EXPECT_TRUE(has("Deployment", "shop-web"));
        EXPECT_FALSE(has("Job", release));
    }
}

TEST_F(Regions, AHandoverStopsTheJobsOnlyIfItCanGoAhead) {
    ask(R"({"region":"east","term":3})");
    report(kLeading, R"({"reason":"HandoverRefused","message":"no"})");
    EXPECT_TRUE(has("CronJob", "shop-job-j"));
    EXPECT_FALSE(plan::regionSettings(spec_, seen_).drained);
    report(kLeading);
    EXPECT_FALSE(has("CronJob", "shop-job-j"));
    EXPECT_TRUE(has("Deployment", "shop-worker-w"));
    EXPECT_EQ(textAt(plan_.status, "/geo/state"), "HandingOver");
    EXPECT_TRUE(plan::regionSettings(spec_, seen_).drained);
}

TEST_F(Regions, AHandoverWaitsAMinuteForTheQueue) {
    ask(R"({"region":"east","term":3})", R"("queue":{"queues":[{"name":"orders"}]},)");
    spec_.workers[0].queue = "orders";
    report(kLeading);
    EXPECT_EQ(plan::undrained(spec_, seen_), "the queue orders");
    seen_.now += std::chrono::seconds(60);
    EXPECT_EQ(plan::undrained(spec_, seen_), "");
}

TEST_F(Regions, AHandoverWaitsAMinuteForRedisLists) {
    ask(R"({"region":"east","term":3})", R"("cache":{"purpose":"CacheAndSession"},)");
    spec_.workers[0].redisLists = {"queue:default"};
    report(kLeading);
    Json redis = *find(seen_, "Pod", "shop-pg-0");
    redis["metadata"]["name"] = "shop-sessions-0";
    redis["metadata"]["labels"]["scalableapp.dev/tier"] = "cache";
    redis["metadata"].erase("ownerReferences");
    seen_.children.push_back(redis);
    const auto polls = plan::drainPolls(spec_, seen_);
    ASSERT_EQ(polls.size(), 1U);
    EXPECT_THAT(polls[0].body, HasSubstr("queue:default"));
    EXPECT_FALSE(plan::regionSettings(spec_, seen_).drained) << "without an answer";

    const plan::PodAnswer empty{.status = 200, .body = ":0\r\n"};
    const plan::PodAnswer filled{.status = 200, .body = ":3\r\n"};
    EXPECT_NE(polls[0].digest(empty), polls[0].digest(filled));
    seen_.answers[polls[0].id] = empty;
    EXPECT_TRUE(plan::regionSettings(spec_, seen_).drained);
    seen_.answers[polls[0].id] = filled;
    EXPECT_EQ(plan::undrained(spec_, seen_), "the Redis lists of the worker w");
    seen_.now += std::chrono::seconds(60);
    EXPECT_EQ(plan::undrained(spec_, seen_), "");
}

TEST_F(Regions, ASingleOneLeavesTheBucketAndItsRouteAsTheyAre) {
    const std::string tiers = R"({"loadBalancer":{"algorithm":"RoundRobin"},"bucket":{})";
    const auto planned = [&](const std::string& geo) {
        spec_ = app(R"({"replicas":2,"backup":{}})", tiers + geo + "}");
        report(kLeading, R"({"inSync":false})");
        std::string out;
        for (const auto& intent : plan_.intents) {
            const auto tier = textAt(intent.object, "/metadata/labels/scalableapp.dev~1tier");
            out +=
                tier == "database" || tier == "release" ? "" : base::dumpJson(intent.object) + "\n";
        }
        return out;
    };
    const auto without = planned(R"(,"geo":{"region":"west"})");
    EXPECT_THAT(without, HasSubstr("shop-bucket"));
    EXPECT_EQ(planned(R"(,"geo":{"region":"west","primary":{"region":"west","term":2},"regions":[
                  {"name":"west","database":"db.west:5432","web":"https://west.example"}]})"),
              without);
}

TEST_F(Regions, TheMembersClaimIsNotUndone) {
    ask(R"({"region":"east"})");
    report(kFollowing);
    auto& answer = seen_.answers["database/shop-pg-0/config"].body;
    auto settings = *base::parseJson(answer);
    settings["postgresql"]["parameters"].update({{"scalableapp.region", "{}"}, {"jit", "on"}});
    answer = base::dumpJson(settings);
    EXPECT_EQ(settingsSent(plan::planApp(spec_, seen_))["postgresql"]["parameters"],
              Json({{"jit", nullptr}}));
}

TEST_F(Regions, TheStatusAndTheMetricsKeepHowFarItWasBehind) {
    ask(R"({"region":"east"})");
    const auto* lost = R"({"state":"CannotFollow","writable":false,"primary":"east","term":1,
                           "reason":"PeerUnreachable","message":"east does not answer"})";
    report(lost, R"({"behindBytes":4900,"lastCaughtUp":1799999000})");
    report(lost);
    EXPECT_EQ(said("RegionsInSync"), "PeerUnreachable");
    EXPECT_THAT(said("RegionsInSync", "message"),
                HasSubstr("last caught up at 2027-01-15T07:43:20Z"));
    std::map<std::string, double> metrics;
    for (const auto& tier : plan::tiers()) {
        for (const auto& metric : tier.statusMetrics) {
            for (const auto& [label, value] : metric.values(statusOf(plan_))) {
                metrics[metric.name] = value;
            }
        }
    }
    EXPECT_THAT(metrics,
                testing::ElementsAre(testing::Pair("scalableapp_region_behind_bytes", 4900),
                                     testing::Pair("scalableapp_region_term", 1)));
}

TEST_F(Regions, EdgesArePurgedWithTheOtherRegionAndAfterAFailoverOrTakeover) {
    ask(R"({"region":"east"})", R"("cdn":{"paths":[{"match":"/*","ttlSeconds":60}]},)");
    std::set<std::string> epochs;
    for (const auto* news :
         {"{}", R"({"peerPurge":"a"})", R"({"peerPurge":"a"})", R"({"forced":1})"}) {
        report(kFollowing, news);
        epochs.insert(textAt(plan_.status, "/cdn/epoch"));
    }
    EXPECT_EQ(epochs.size(), 3U);
    report(kLeading, R"({"takeover":2})");
    EXPECT_FALSE(epochs.contains(textAt(plan_.status, "/cdn/epoch")));
}

TEST_F(Regions, ReadsAreForwardedIfTheyCanWriteToAStore) {
    for (const std::string store :
         {"", R"("cache":{},)", R"("queue":{"queues":[{"name":"a"}]},)"}) {
        ask(R"({"region":"east"})", store);
        EXPECT_EQ(plan::forwardingOf(spec_).value().readsCanWrite, !store.empty()) << store;
        ask(R"({"region":"east"},"forward":"Writes")", store);
        EXPECT_EQ(plan::forwardingOf(spec_).value().readsCanWrite, !store.empty()) << store;
        ask(R"({"region":"east"},"forward":"ByMethod")", store);
        EXPECT_FALSE(plan::forwardingOf(spec_).value().readsCanWrite) << store;
    }
}

class RegionsWithRedis : public Regions {
  protected:
    void beforePlan() override {
        for (const auto& [name, term] : flushed_) {
            Json set = *find(seen_, "StatefulSet", "shop-pg");
            set["metadata"] = {{"name", name},
                               {"labels", {{"scalableapp.dev/tier", "cache"}}},
                               {"annotations", {{"scalableapp.dev/flushed-for-term", term}}}};
            std::erase_if(seen_.children, [&](const Json& child) {
                return child["kind"] == "StatefulSet" && child["metadata"]["name"] == name;
            });
            seen_.children.push_back(std::move(set));
        }
    }

    std::optional<int64_t> toldToMembers() const {
        const auto settings = base::parseJson(textAt(settingsSent(plan_), "/scalableapp"));
        return settings ? base::intAt(*settings, "/regions/flushed") : std::nullopt;
    }

    std::map<std::string, std::string> flushed_;  // by StatefulSet
};

TEST_F(RegionsWithRedis, TheMembersHoldRequestsUntilEverySetIsFlushed) {
    ask(R"({"region":"west","term":2})",
        R"("cache":{"purpose":"CacheAndSession","highlyAvailable":false},)");
    const auto* takeover = R"({"takeover":2,"flushed":0})";
    flushed_ = {{"shop-redis", "2"}, {"shop-sessions", "1"}};
    report(kLeading, takeover);
    EXPECT_EQ(toldToMembers(), 0);
    flushed_["shop-sessions"] = "2";
    report(kLeading, takeover);
    EXPECT_EQ(toldToMembers(), 2);

    flushed_ = {{"shop-redis", ""}, {"shop-sessions", ""}};
    spec_.remember(Json::object());
    report(kLeading, R"({"takeover":2,"flushed":2})");
    EXPECT_EQ(spec_.status.geo->flushedTerm, 2) << "with new sets and a lost status";
}

TEST_F(RegionsWithRedis, ACacheThatIsAddedLaterHoldsNoRequest) {
    ask(R"({"region":"west","term":2})");
    report(kLeading, R"({"takeover":2})");
    EXPECT_EQ(toldToMembers(), std::nullopt);
    ask(R"({"region":"west","term":2})", R"("cache":{},)");
    report(kLeading, R"({"takeover":2})");
    EXPECT_EQ(toldToMembers(), 2);
}

// Plays Kubernetes for the CronJob of a job that is due once.
class RegionsWithAJob : public Regions {
  protected:
    static base::WallTime second(int64_t number) {
        return base::WallTime(std::chrono::seconds(1'800'000'000 + number));
    }

    void beforePlan() override {
        seen_.now = now_;
        std::erase_if(seen_.children,
                      [](const Json& child) { return child["metadata"]["name"] == "shop-job-j"; });
        if (!cronJob_.is_null()) {
            seen_.children.push_back(cronJob_);
        }
    }

    void afterPlan() override {
        const auto* wanted = find(plan_, "CronJob", "shop-job-j");
        if (wanted == nullptr) {
            cronJob_ = nullptr;
            return;
        }
        if (cronJob_.is_null()) {
            cronJob_ = *wanted;
            cronJob_["metadata"].update(
                {{"uid", "j"}, {"creationTimestamp", base::formatTime(now_)}});
            cronJob_["status"] = Json::object();
        }
        cronJob_["spec"] = wanted->at("spec");
        for (const auto& patch : plan_.patches) {
            if (patch.kind == "CronJob" && patch.subresource == "status") {
                cronJob_ = cronJob_.patch(patch.operations);
            }
        }
        const auto since = cronJob_["status"].contains("lastScheduleTime")
                               ? plan::lastScheduleOf(cronJob_)
                               : plan::cronJobCreation(cronJob_);
        const std::chrono::seconds deadline(cronJob_["spec"].value("startingDeadlineSeconds", 0));
        if (!cronJob_["spec"].value("suspend", false) && since < due_ && due_ <= now_ &&
            now_ <= due_ + deadline) {
            cronJob_["status"]["lastScheduleTime"] = base::formatTime(due_);
            ++runs_;
        }
    }

    // The drain begins at second 0. Returns what the members would tell the other region.
    Json drain(int64_t due) {
        spec_ = {};
        cronJob_ = nullptr;
        due_ = second(due);
        runs_ = 0;
        ask(R"({"region":"west","term":2})");
        for (const int64_t time : {-5000, -1}) {
            now_ = second(time);
            report(kLeading);
        }
        now_ = second(0);
        ask(R"({"region":"east","term":3})");
        report(kLeading);
        const auto settings = plan::regionSettings(spec_, seen_);
        EXPECT_TRUE(settings.drained);
        return settings.jobs.value_or(std::map<std::string, int64_t>());
    }

    // The fixture becomes the other region, which begins to write at second `at`.
    void takeOver(const Json& jobs, int64_t at) {
        spec_ = {};
        cronJob_ = nullptr;
        ask(R"({"region":"east"})");
        report(kFollowing);
        for (const int64_t time : {at, at + 200, at + 400}) {
            now_ = second(time);
            report(kLeading, base::dumpJson({{"term", 3}, {"jobs", jobs}}));
        }
    }

    base::WallTime now_;
    base::WallTime due_;
    Json cronJob_;
    int runs_ = 0;
};

TEST_F(RegionsWithAJob, ARunThatIsDueAroundAHandoverStartsOnce) {
    for (const auto& [due, takeover] :
         {std::pair{-30, 60}, {10, 60}, {60, 60}, {100, 60}, {10, 3000}}) {
        takeOver(drain(due), takeover);
        EXPECT_EQ(runs_, 1) << "due at " << due << ", taken over at " << takeover;
        EXPECT_FALSE(plan_.status["geo"].contains("jobsStoppedAt"));
        EXPECT_EQ(cronJob_["spec"]["startingDeadlineSeconds"], 600);
    }
    drain(10);
    takeOver(Json::object(), 60);
    EXPECT_EQ(runs_, 0) << "a new CronJob alone does not make up for the run";
}

TEST_F(RegionsWithAJob, ACancelledHandoverLosesNoRun) {
    drain(10);
    now_ = second(30);
    ask(R"({"region":"west","term":4})");
    report(kLeading, R"({"term":4})");
    EXPECT_EQ(runs_, 1);
}

TEST_F(RegionsWithAJob, ACronJobThatIsCreatedAgainRepeatsNoRun) {
    const auto jobs = drain(10);
    takeOver(jobs, 60);
    cronJob_ = nullptr;
    report(kLeading, base::dumpJson({{"term", 3}, {"jobs", jobs}}));
    EXPECT_EQ(runs_, 1);
}

}  // namespace
