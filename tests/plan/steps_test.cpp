// What `plan --diff` tells of a change as a whole, against a cluster that carries plans out: it has
// to be what becomes of the cluster in the end.
#include "cli/plan/steps.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>

#include "plan/objects.h"
#include "plan/simulation.h"

namespace {

using namespace plan_test;
using testing::Contains;

constexpr const char* kFour = R"({"image":"shop:1","replicas":4})";
constexpr const char* kBalancerField = R"({"loadBalancer":{"algorithm":"RoundRobin"}})";
constexpr const char* kTwoZones = R"({"zones":[{"name":"z1"},{"name":"z2"}]})";
constexpr const char* kOneDrained = R"({"zones":[{"name":"z1"},{"name":"z2","weight":0}]})";
constexpr const char* kEdges = R"({"cdn":{"paths":[{"match":"/","ttlSeconds":1}]}})";

// `live`: what others have made.
std::vector<cli::Change> changes(Simulation& cluster, api::ScalableApp next,
                                 cli::LiveObjects live = {}) {
    next.generation = cluster.app.generation + 1;
    auto steps = cli::stepsOf(next, cluster.seen);
    for (const auto& child : cluster.seen.children) {
        live[cli::identityOf(child)] = {.object = child, .ours = true};
    }
    return cli::changesOf(next, steps, cluster.seen, live);
}

// One line each, without those that are kept and the fields.
std::vector<std::string> toldOf(Simulation& cluster, const api::ScalableApp& next,
                                const cli::LiveObjects& live = {}) {
    std::vector<std::string> out;
    for (const auto& change : changes(cluster, next, live)) {
        if (change.action != cli::Action::Keep) {
            auto text = cli::text("", {change});
            out.push_back(text.substr(3, text.find('\n', 1) - 3));
        }
    }
    return out;
}

TEST(Steps, AServiceThatMovesLaterIsTold) {
    Simulation cluster(app(kFour));
    cluster.settle();
    EXPECT_THAT(toldOf(cluster, app(kFour, kBalancerField)),
                Contains("~ change Service shop: moves requests from tier \"web\" to tier "
                         "\"loadBalancer\" (later)"));
    EXPECT_THAT(toldOf(cluster, app(kFour, kEdges)),
                Contains("~ change Service shop: moves requests from tier \"web\" to tier "
                         "\"cdn\" (later)"));
}

TEST(Steps, WhatGoesWithATierIsListed) {
    Simulation cluster(app(kFour, kBalancerField));
    cluster.settle();
    EXPECT_THAT(toldOf(cluster, app(kFour)),
                Contains("- remove Deployment shop-lb: stops 2 pods (later)"));
}

TEST(Steps, WhatGoesWithAZoneIsListed) {
    Simulation cluster(app(kFour, kTwoZones));
    cluster.settle();
    auto lines = toldOf(cluster, app(kFour, kOneDrained));
    EXPECT_THAT(lines, Contains("- remove Deployment shop-web-z2: stops 2 pods (later)"));
    EXPECT_THAT(lines, Contains("~ change Deployment shop-web-z1: starts 2 pods"));
}

TEST(Steps, WhatStaysAsItIsIsNoChange) {
    for (const char* spec : {"{}", kBalancerField, kTwoZones, kEdges}) {
        Simulation cluster(app(kFour, spec));
        cluster.settle();
        EXPECT_THAT(toldOf(cluster, app(kFour, spec)), testing::IsEmpty()) << spec;
    }
}

TEST(Steps, WhatWaitsForItsServersOrTheMigrationIsListed) {
    const auto first = app(kFour, R"({"database":{},"migration":{"args":["up"],"guard":{}},
                                      "workers":[{"name":"mail"}]})");
    Simulation cluster(first);
    const auto lines = toldOf(cluster, first);
    EXPECT_THAT(
        lines, Contains(testing::MatchesRegex(". make Job shop-migration-.*: runs the migration")));
    EXPECT_THAT(lines, Contains("+ make Deployment shop-worker-mail: starts pods (later)"));
}

TEST(Steps, WhatBelongsToOthersIsRefused) {
    Simulation cluster(app(kFour));
    const base::Json theirs{{"kind", "Service"}, {"metadata", {{"name", "shop"}}}};
    cli::LiveObjects live;
    live["Service/shop"] = {.object = theirs, .ours = false};
    EXPECT_THAT(toldOf(cluster, app(kFour), live),
                Contains("! refuse Service shop: it exists and is not this application's: delete "
                         "or rename one of them, or hand it over (kubectl scalableapp adopt "
                         "--help)"));
}

TEST(Steps, OfATierThatCannotBeBuiltOnlyTheRefusalIsTold) {
    Simulation cluster(app(kFour));
    cluster.settle();
    EXPECT_THAT(
        toldOf(cluster,
               app(kFour, R"({"loadBalancer":{"exposure":"Gateway","host":"shop.example"}})")),
        testing::ElementsAre(
            testing::StartsWith("! refuse ScalableApp shop: exposure: GatewayAPIMissing")));
}

struct Path {
    const char* from;
    const char* to;
};

class Foretold : public testing::TestWithParam<Path> {};

TEST_P(Foretold, IsWhatBecomesOfTheCluster) {
    Simulation cluster(app(kFour, GetParam().from));
    cluster.settle();
    std::set<std::string> foretold;
    for (const auto& change : changes(cluster, app(kFour, GetParam().to))) {
        if (change.action != cli::Action::Remove) {
            foretold.insert(change.kind + "/" + change.name);
        }
    }
    cluster.spec(app(kFour, GetParam().to));
    cluster.settle();
    std::set<std::string> became;
    for (const auto& child : cluster.seen.children) {
        // The record of the serving release is the operator's state, which `plan` leaves out.
        if (child["kind"] != "ReplicaSet" && child["kind"] != "Pod" &&
            child["kind"] != "ControllerRevision") {
            became.insert(cli::identityOf(child));
        }
    }
    EXPECT_EQ(foretold, became);
}

INSTANTIATE_TEST_SUITE_P(All, Foretold,
                         testing::Values(Path{"{}", kBalancerField}, Path{kBalancerField, "{}"},
                                         Path{"{}", kTwoZones}, Path{kTwoZones, "{}"},
                                         Path{kTwoZones, kOneDrained}));

}  // namespace
