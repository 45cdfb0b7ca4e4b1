// The primary region tests a release, and the other follows its verdict.
#include <gmock/gmock.h>

#include "plan/database/names.h"
#include "plan/release/canary_cluster.h"

namespace two_regions_test {
namespace {

// One simulated cluster is the primary region first, and then the one that follows.
class CanaryInTwoRegions : public plan_test::CanaryCluster {
  protected:
    void SetUp() override {
        begin();
        test();
        testing_ = verdicts();
        withdraw();
        withdrawn_ = verdicts();
        request("promote");
        accepted_ = verdicts();

        begin();
        const auto regional =
            plan_test::app(kWeb, R"({"database":{}, "loadBalancer":{"algorithm":"RoundRobin"},
            "geo":{"region":"west","primary":{"region":"east"},"regions":[
                {"name":"east","database":"db.east:5432","web":"https://east.example"},
                {"name":"west","database":"db.west:5432","web":"https://west.example"}]}})");
        cluster_.app.database = regional.database;
        cluster_.app.geo = regional.geo;
        // A person copies it from the primary region.
        cluster_.addSecret(plan::databaseBindingName(cluster_.app));
        steps();
    }

    std::string verdicts() const {
        return plan::verdictsForOtherRegion(cluster_.app, cluster_.seen);
    }

    void hear(const std::string& verdicts) {
        cluster_.app.status.geo.edit().peerReleases = verdicts;
        for (int i = 0; i < 12; ++i) {
            step();
            ASSERT_LE(replicas("shop-canary"), 0);
        }
    }

    std::string testing_;
    std::string withdrawn_;
    std::string accepted_;
};

TEST_F(CanaryInTwoRegions, AReleaseGetsNoPodUntilThePrimaryRegionAcceptsIt) {
    release("shop:2");
    for (const auto& verdicts : {std::string(), testing_}) {
        hear(verdicts);
        EXPECT_EQ(recordedStep() + " " + image(), "AwaitingRegion shop:1");
    }
    hear(withdrawn_);
    EXPECT_EQ(said("reason") + " " + image(), "WithdrawnByPrimaryRegion shop:1");
    request("retry");
    EXPECT_EQ(replicas("shop-canary"), 0);
    hear(accepted_);
    EXPECT_EQ(said("reason") + " " + image(), "AcceptedByPrimaryRegion shop:2");
}

TEST_F(CanaryInTwoRegions, ANewRegionStartsNoWithdrawnRelease) {
    cluster_.seen.children.clear();
    cluster_.app.remember(Json::object());
    release("shop:2");
    hear(withdrawn_);
    EXPECT_EQ(image(), "");
    release("shop:1");
    hear(withdrawn_);
    EXPECT_EQ(image(), "shop:1");
}

TEST_F(CanaryInTwoRegions, AChangeOfOnlyItsOwnEnvironmentNeedsAPromotion) {
    cluster_.app.env.emplace_back().name = "REGIONAL";
    release("shop:2");
    hear(accepted_);
    EXPECT_EQ(image(), "shop:2");
    cluster_.app.env.emplace_back().name = "UNTESTED";
    hear(accepted_);
    EXPECT_EQ(recordedStep(), "AwaitingRegion");
    request("promote");
    EXPECT_EQ(recordedStep(), "Promoted");
}

// One region had `libpqTimeouts` under operator 0.6, and the other was made later (id_mark.h).
TEST_F(CanaryInTwoRegions, AVerdictCountsWhicheverRegionHasTheIdsOfOperator06) {
    const auto regionWith = [&](bool timeouts, bool unmarked) {
        auto out = cluster_.app;
        out.libpqTimeouts = timeouts;
        out.status.canary = api::CanaryStatus{.timeoutsAreUnmarked = unmarked};
        return out;
    };
    plan::Observed accepting;
    accepting.assumeServing = true;
    const auto heardBy = [&](api::ScalableApp standby, const api::ScalableApp& primary) {
        standby.status.geo.edit().peerReleases = plan::verdictsForOtherRegion(primary, accepting);
        return plan::verdictOfOtherRegion(standby, cluster_.seen);
    };
    for (const bool timeouts : {true, false}) {
        for (const bool inPrimary : {true, false}) {
            for (const bool inStandby : {true, false}) {
                EXPECT_EQ(heardBy(regionWith(timeouts, inStandby), regionWith(timeouts, inPrimary)),
                          plan::RegionVerdict::Accepted)
                    << timeouts << inPrimary << inStandby;
            }
        }
        EXPECT_EQ(heardBy(regionWith(timeouts, false), regionWith(!timeouts, true)),
                  plan::RegionVerdict::Undecided);
    }
}

TEST_F(CanaryInTwoRegions, AWithdrawalOutlastsAHandoverAndAnEditOfAJob) {
    release("shop:2");
    hear(withdrawn_);
    cluster_.app.status.geo.edit().writable = true;
    steps();
    auto spec = *cluster_.app.rawSpec;
    spec["jobs"][0]["schedule"] = cluster_.app.jobs[0].schedule = "@hourly";
    cluster_.app.rawSpec = std::make_shared<const Json>(spec);
    ++cluster_.app.generation;
    steps();
    EXPECT_EQ(recordedStep() + " " + image(), "Withdrawn shop:1");
    request("retry");
    EXPECT_EQ(recordedStep(), "Testing");
}

TEST_F(CanaryInTwoRegions, AnUndecidedTestMovesWithAHandover) {
    release("shop:2");
    hear(testing_);
    for (const bool writes : {true, false}) {
        cluster_.app.status.geo.edit().writable = writes;
        steps();
        EXPECT_EQ(recordedStep(), writes ? "Testing" : "AwaitingRegion");
        EXPECT_EQ(replicas("shop-canary") > 0, writes);
    }
}

}  // namespace
}  // namespace two_regions_test
