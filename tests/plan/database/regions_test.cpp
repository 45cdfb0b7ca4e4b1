// What runs in each region, given what the database's members report.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>

#include "plan/database/members.h"
#include "plan/database/regions/settings.h"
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
        next.remember(spec_.lastStatus);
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
            plan_ = plan::planApp(spec_, seen_);
            spec_.remember(plan_.status);
        }
    }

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
            for (const auto& [label, value] : metric.values(plan_.status)) {
                metrics[metric.name] = value;
            }
        }
    }
    EXPECT_THAT(metrics,
                testing::ElementsAre(testing::Pair("scalableapp_region_behind_bytes", 4900),
                                     testing::Pair("scalableapp_region_term", 1)));
}

TEST_F(Regions, EdgesArePurgedWithTheOtherRegionAndAfterAForcedFailover) {
    ask(R"({"region":"east"})", R"("cdn":{"paths":[{"match":"/*","ttlSeconds":60}]},)");
    std::set<std::string> epochs;
    for (const auto* news :
         {"{}", R"({"peerPurge":"a"})", R"({"peerPurge":"a"})", R"({"forced":1})"}) {
        report(kFollowing, news);
        epochs.insert(textAt(plan_.status, "/cdn/epoch"));
    }
    EXPECT_EQ(epochs.size(), 3U);
}

}  // namespace
