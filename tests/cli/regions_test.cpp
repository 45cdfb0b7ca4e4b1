// What the `region` verbs ask for, refuse and report.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "chaos/report/report.h"
#include "cli/regions/drill_report.h"
#include "cli/regions/secrets.h"
#include "cli/regions/view.h"
#include "e2e/support/process.h"
#include "kube/encoding.h"

namespace cli::regions {
namespace {

using base::Json;
using testing::HasSubstr;

Json regionApp(const std::string& region, const std::string& state, bool inSync = true) {
    const Json condition{{"type", "RegionsInSync"},
                         {"status", inSync ? "True" : "False"},
                         {"reason", "Why"},
                         {"message", "because"}};
    return {
        {"spec", {{"geo", {{"region", region}, {"primary", {{"region", "west"}, {"term", 1}}}}}}},
        {"status",
         {{"geo", {{"state", state}, {"primary", "east"}, {"term", 4}}},
          {"conditions", Json::array({condition})}}}};
}

std::string askedFor(const base::Result<Json>& primary) {
    return primary ? base::dumpJson(*primary) : primary.error().message;
}

TEST(RegionVerbs, CountFromTheTermInForceAndRefuseTheWrongRegion) {
    const auto east = regionApp("east", "Primary");
    const auto west = regionApp("west", "Following");
    EXPECT_EQ(*handoverTo("west", east, west), Json({{"region", "west"}, {"term", 5}}));
    EXPECT_EQ(*failoverOf(west), Json({{"region", "west"}, {"term", 5}, {"forceTerm", 5}}));
    EXPECT_EQ(*rejoinOf(west), Json({{"region", "east"}, {"term", 4}, {"discardTerm", 4}}));
    EXPECT_THAT(askedFor(handoverTo("north", east, west)), HasSubstr("choose east or west"));
    EXPECT_THAT(askedFor(handoverTo("east", west, east)), HasSubstr("already"));
    EXPECT_THAT(askedFor(handoverTo("west", east, regionApp("west", "Fenced", false))),
                HasSubstr("does not follow, so it cannot take over: because"));
    EXPECT_THAT(askedFor(failoverOf(east)), HasSubstr("run this in the region that takes over"));
    EXPECT_THAT(askedFor(rejoinOf(east)), HasSubstr("run this in the one that is fenced"));
}

TEST(RegionVerbs, SayWhatAFailoverLoses) {
    auto west = regionApp("west", "CannotFollow", false);
    const base::WallTime now(std::chrono::seconds(1'800'000'000));
    EXPECT_THAT(lossText(west, now), HasSubstr("is not known"));
    west["status"]["geo"].update({{"lastCaughtUp", "2027-01-15T07:58:30Z"}, {"behindBytes", 4900}});
    EXPECT_THAT(lossText(west, now), testing::AllOf(HasSubstr("90s ago"), HasSubstr("4900 bytes")));
}

TEST(RegionVerbs, CompareAllButWhatBelongsToARegion) {
    auto east = regionApp("east", "Primary");
    auto west = regionApp("west", "Following");
    east["spec"].update({{"web", {{"image", "a"}}}, {"zones", Json::array({"z1"})}});
    west["spec"]["web"]["image"] = "b";
    EXPECT_EQ(specDifferences(east, west),
              Json::array({{{"field", "web.image"}, {"values", {{"east", "a"}, {"west", "b"}}}}}));
}

TEST(RegionVerbs, ShareLoginsButNotPatronisPassword) {
    Json secret{{"metadata", {{"name", "s"}, {"namespace", "a"}, {"uid", "u"}}}};
    for (const auto* key : {"replication", "rewind", "patroni", "superuser"}) {
        secret["data"][key] = kube::base64Encode("key");
    }
    const auto shared = sharedPasswords(secret, "shop-regions", "b")->at("data");
    EXPECT_EQ(shared.size(), 3U);
    const auto expected = e2e::run(
        {"/usr/bin/env", "python3", "-c",
         "import hmac; print(hmac.new(b'key', b'app_pooler', 'sha256').hexdigest(), end='')"});
    EXPECT_EQ(kube::base64Decode(base::textAt(shared, "/pooler")), expected.out);
    secret["data"] = {{"uri", kube::base64Encode("postgresql://app:a@shop-pg-rw.a.svc/app")}};
    EXPECT_EQ(kube::base64Decode(base::textAt(*loginForPeer(secret, "b"), "/data/uri")),
              "postgresql://app:a@shop-pg-rw.b.svc/app");
}

// East writes until 1 s and from 9 s, and west from 4 s to 5 s.
Drill cleanDrill() {
    Drill out{.namespace_ = "ns", .app = "shop", .startedAt = {}};
    auto& stored = out.stored.emplace();
    for (const auto& [region, from] : {std::pair{0U, 0}, {1U, 4000}, {0U, 9000}}) {
        for (int64_t time = from; time <= from + 1000; time += 50) {
            out.acknowledged.at(region)[time] = time;
            stored.emplace(region, time);
        }
    }
    return out;
}

TEST(DrillReport, HasTheFormatsOfAChaosReport) {
    const auto report = drillReport(cleanDrill());
    EXPECT_EQ(report["measurements"]["handoverMilliseconds"], Json::array({3000, 4000}));
    EXPECT_THAT(
        chaos::report::text(report),
        testing::AllOf(HasSubstr("Resilient"), HasSubstr("RTO 4.0 s"), HasSubstr("RPO 0 of 63")));
    EXPECT_THAT(chaos::report::junit({report}), HasSubstr(R"(tests="3" failures="0")"));
    EXPECT_THAT(chaos::report::html(report), testing::Not(HasSubstr("What clients saw")));
    const auto checked =
        e2e::run({"/usr/bin/python3", "-c",
                  "import json, sys, jsonschema; jsonschema.validate(json.load(sys.stdin), "
                  "json.load(open(sys.argv[1])))",
                  PROJECT "/chaos/report/schema.json"},
                 base::dumpJson(report));
    EXPECT_TRUE(checked.ok()) << checked.err;
}

TEST(DrillReport, NeedsTheHandoversOfEveryCluster) {
    auto drill = cleanDrill();
    drill.clusters = 2;
    EXPECT_EQ(drillReport(drill)["verdict"], "Inconclusive");
    for (const auto& [region, record] : {std::pair{0U, 1}, {1U, 90'001}, {0U, 90'003}}) {
        drill.acknowledged.at(region)[record] = record;
        drill.stored->emplace(region, record);
    }
    const auto report = drillReport(drill);
    EXPECT_EQ(report["verdict"], "Resilient");
    EXPECT_EQ(base::intAt(report, "/measurements/writes/longestGapMilliseconds"), 90'000);
}

TEST(RegionWithShards, StatusAndLossNameEachCluster) {
    const auto west = *base::parseJson(R"({"spec": {"geo": {"region": "west"}}, "status": {
        "sharding": {"shards": [{"name": "shard_0", "cluster": 0}, {"name": "shard_1", "cluster": 1}]},
        "geo": {"clusters": [{"number": 0, "hasData": true, "inSync": true},
                             {"number": 1, "hasData": false, "state": "CannotFollow"}]}}})");
    EXPECT_THAT(regionsText(base::Json::array({west})),
                testing::ContainsRegex("cluster 1 +CannotFollow"));
    EXPECT_THAT(lossText(west, {}),
                testing::ContainsRegex("cluster 0 had caught up.*so shard_1 would be missing"));
}

TEST(RegionVerbs, PassTheStatusOnAsJson) {
    auto west = regionApp("west", "Following", false);
    west["status"]["geo"].update(
        *base::parseJson(R"({"behindBytes": 0, "lastCaughtUp": "2027-01-15T07:58:30Z",
        "clusters": [{"number": 0, "state": "Following", "hasData": false, "inSync": false}]})"));
    auto expected = west["status"]["geo"];
    expected.update({{"region", "west"}, {"inSync", false}, {"message", "because"}});
    west["status"]["geo"]["writable"] = false;
    EXPECT_TRUE(base::sameJson(regionSummary(west), expected)) << regionSummary(west);
}

TEST(DrillReport, GradesEachReason) {
    auto lossy = cleanDrill();
    lossy.acknowledged[0][1001] = 1001;
    EXPECT_EQ(drillReport(lossy)["grades"], Json::array({"Holds", "Holds", "Broken"}));
    EXPECT_THAT(chaos::report::junit({drillReport(lossy)}), HasSubstr(R"(tests="3" failures="1")"));
    lossy.stored.reset();
    EXPECT_EQ(drillReport(lossy)["grades"], Json::array({"Unknown"}));
}

TEST(DrillReport, FailsOnALostWriteAndOnTwoPrimaries) {
    auto lossy = cleanDrill();
    lossy.acknowledged[0][1001] = 1001;
    EXPECT_THAT(chaos::report::text(drillReport(lossy)), HasSubstr("is broken: RPO 1 of 64"));
    auto split = cleanDrill();
    split.stored.reset();
    EXPECT_EQ(drillReport(split)["verdict"], "Inconclusive");
    for (int64_t time = 4025; time < 4500; time += 50) {
        split.acknowledged[0][time] = time;
    }
    EXPECT_THAT(chaos::report::text(drillReport(split)), HasSubstr("is broken: 0.5 s with two"));
}

}  // namespace
}  // namespace cli::regions
