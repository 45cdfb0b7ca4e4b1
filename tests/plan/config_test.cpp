// A changed ConfigMap or Secret reaches the pods that use it by a rollout, and nothing else does.
#include "plan/pod/config.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "plan/objects.h"
#include "plan/release/release_record.h"

namespace {

using namespace plan_test;
using base::Json;
using testing::ElementsAre;
using testing::IsEmpty;

constexpr const char* kConfigured = R"({"image":"shop:1",
    "env":[{"name":"A","valueFrom":{"configMapKeyRef":{"name":"shop","key":"a"}}}],
    "envFrom":[{"secretRef":{"name":"keys"}}]})";

// Notes are written where they are asked for; what a patch makes is for the test to see.
struct ConfiguredCluster {
    explicit ConfiguredCluster(const std::string& web = kConfigured)
        : shop(app(web)), seen(seenAfter(shop)) {}

    plan::Plan look() {
        auto plan = plan::planApp(shop, seen);
        for (const auto& note : plan.annotations) {
            (*find(seen, note.kind, note.name))["metadata"]["annotations"][note.annotation] =
                note.value;
        }
        return plan;
    }
    plan::Plan lookAndWait() {
        const auto first = look();
        EXPECT_THAT(first.patches, IsEmpty()) << "a release may follow";
        EXPECT_THAT(first.requeueAfter, testing::Optional(testing::Le(std::chrono::seconds(6))));
        seen.now += std::chrono::seconds(5);
        return look();
    }
    std::string noted() {
        return (*find(seen, "Deployment"))["metadata"]["annotations"].value(plan::kConfigAnnotation,
                                                                            "");
    }

    api::ScalableApp shop;
    plan::Observed seen;
};

TEST(Config, OfTheWholeApplicationIsFollowedToo) {
    ConfiguredCluster cluster;
    cluster.shop = app(R"({"image":"shop:1"})", R"({"envFrom":[{"configMapRef":{"name":"all"}}]})");
    EXPECT_THAT(plan::configOf(cluster.shop), ElementsAre("ConfigMap/all"));
    cluster.seen.environment.configVersions = {{"ConfigMap/all", "1"}};
    EXPECT_THAT(cluster.look().patches, IsEmpty());
    cluster.seen.environment.configVersions = {{"ConfigMap/all", "2"}};
    EXPECT_EQ(cluster.look().patches.size(), 1U) << "at once, because the template changes anyway";
}

TEST(Config, AChangeJoinsTheRolloutOfARemovedVariable) {
    ConfiguredCluster cluster;
    cluster.seen.environment.configVersions = {{"Secret/keys", "1"}};
    cluster.look();
    cluster.seen.environment.configVersions = {{"Secret/keys", "2"}};
    cluster.shop = app(R"({"image":"shop:1","envFrom":[{"secretRef":{"name":"keys"}}]})");
    EXPECT_EQ(cluster.look().patches.size(), 1U);
}

TEST(Config, WhatWasNeverLookedAtStartsNothing) {
    ConfiguredCluster cluster;
    EXPECT_THAT(cluster.look().annotations, IsEmpty());
    cluster.seen.environment.configVersions = {{"ConfigMap/shop", "1"}, {"ConfigMap/other", "1"}};
    EXPECT_THAT(cluster.look().patches, IsEmpty());
    EXPECT_EQ(cluster.noted(), "ConfigMap/shop=1");
    // The operator may look at Secrets from now on.
    cluster.seen.environment.configVersions["Secret/keys"] = "5";
    EXPECT_THAT(cluster.look().patches, IsEmpty());
    EXPECT_EQ(cluster.noted(), "ConfigMap/shop=1 Secret/keys=5");
    auto rest = cluster.look();
    EXPECT_THAT(rest.annotations, IsEmpty());
    EXPECT_THAT(rest.patches, IsEmpty());
}

TEST(Config, AChangeReachesThePodsOnce) {
    ConfiguredCluster cluster;
    cluster.seen.environment.configVersions = {{"ConfigMap/shop", "1"}};
    cluster.look();
    cluster.seen.environment.configVersions["ConfigMap/shop"] = "2";
    auto plan = cluster.lookAndWait();
    ASSERT_EQ(plan.patches.size(), 1U);
    auto& deployment = *find(cluster.seen, "Deployment");
    EXPECT_EQ(plan.patches[0].name, "shop-web");
    deployment.patch_inplace(plan.patches[0].operations);
    EXPECT_EQ(deployment["spec"]["template"]["metadata"]["annotations"][plan::kConfigAnnotation],
              "ConfigMap/shop=2");
    EXPECT_THAT(cluster.look().patches, IsEmpty());
    // A second time beside other annotations.
    cluster.seen.environment.configVersions["ConfigMap/shop"] = "3";
    deployment.patch_inplace(cluster.lookAndWait().patches.at(0).operations);
    EXPECT_EQ(cluster.noted(), "ConfigMap/shop=3");
}

TEST(Config, OneThatIsGoneStartsNothing) {
    ConfiguredCluster cluster;
    cluster.seen.environment.configVersions = {{"ConfigMap/shop", "1"}, {"Secret/keys", "1"}};
    cluster.look();
    cluster.seen.environment.configVersions.erase("ConfigMap/shop");
    EXPECT_THAT(cluster.look().patches, IsEmpty());
}

TEST(Config, AFieldTurnsItOff) {
    auto web = *base::parseJson(kConfigured);
    web["restartOnConfigChange"] = false;
    ConfiguredCluster cluster(base::dumpJson(web));
    EXPECT_THAT(plan::configOf(cluster.shop), IsEmpty());
    cluster.seen.environment.configVersions = {{"ConfigMap/shop", "1"}};
    EXPECT_THAT(cluster.look().annotations, IsEmpty());
}

TEST(Config, IsAllThatPodsReferTo) {
    auto shop = app(R"({"image":"a","volumes":[{"name":"a","configMap":{"name":"files"}},
                                               {"name":"b","secret":{"secretName":"tls"}}],
                        "sidecars":[{"name":"s","envFrom":[{"configMapRef":{"name":"side"}}]}]})",
                    R"({"queue":{"queues":[{"name":"q"}]},"database":{},
                        "workers":[{"name":"w","queue":"q","envFrom":[{"secretRef":{"name":"w"}}]}]})");
    EXPECT_THAT(plan::configOf(shop),
                ElementsAre("ConfigMap/files", "ConfigMap/side", "Secret/tls", "Secret/w"));
}

}  // namespace
