// Which pods and PVCs belong to a replicated set, and which member is replaced next.
#include "plan/stateful/member_set.h"

#include <gtest/gtest.h>

#include "plan/stateful/volumes.h"

namespace {

using base::Json;

const plan::MemberSet kSet{.tier = "database",
                           .id = "main",
                           .name = "shop-pg",
                           .binding = "shop-database",
                           .size = 3,
                           .storageGiB = 20};

Json child(const char* kind, const std::string& name) {
    return {{"kind", kind},
            {"metadata",
             {{"name", name},
              {"uid", name},
              {"ownerReferences", Json::array({{{"uid", "shop-pg"}, {"controller", true}}})},
              {"labels", {{"scalableapp.dev/tier", "database"}}}}},
            {"spec", {{"resources", {{"requests", {{"storage", "1Gi"}}}}}}},
            {"status", {{"phase", "Bound"}, {"updateRevision", "new"}, {"readyReplicas", 2}}}};
}

plan::Observed threeOutdated() {
    return {.children = {child("StatefulSet", "shop-pg"), child("Pod", "shop-pg-0"),
                         child("Pod", "shop-pg-1"), child("Pod", "shop-pg-2")},
            .now = {}};
}

TEST(MemberSet, OtherPodsAndVolumesOfTheTierAreNoMembers) {
    auto seen = threeOutdated();
    for (const char* name : {"shop-pg-pooler-7d9-x", "shop-pg-1-0", "shop-pg-"}) {
        seen.children.push_back(child("Pod", name));
    }
    for (const char* name : {"data-shop-pg-0", "data-shop-pg-backup-0"}) {
        seen.children.push_back(child("PersistentVolumeClaim", name));
    }
    const auto view = plan::observeSet(kSet, seen);
    EXPECT_EQ(view.pods.size(), 3U);
    plan::TierIntents intents;
    plan::growVolumes(kSet, view, seen, intents);
    ASSERT_EQ(intents.patches.size(), 1U);
    EXPECT_EQ(intents.patches[0].name, "data-shop-pg-0");
}

TEST(MemberSet, ReplacesOneMemberAtATimeAndOnlyABrokenOneWhileUnhealthy) {
    auto seen = threeOutdated();
    auto next = [&](bool healthy, const std::string& broken) {
        auto name = [](const Json& pod) { return base::textAt(pod, "/metadata/name"); };
        const auto* pod = plan::nextOutdated(
            plan::observeSet(kSet, seen),
            {.healthy = healthy,
             .rank = [&](const Json& one) { return name(one) == "shop-pg-0" ? 1 : 0; },
             .losesNothing = [&](const Json& one) { return name(one) == broken; }});
        return pod == nullptr ? "" : name(*pod);
    };
    EXPECT_EQ(next(true, ""), "shop-pg-1");
    EXPECT_EQ(next(false, ""), "");
    EXPECT_EQ(next(false, "shop-pg-2"), "shop-pg-2");
    seen.children[2]["metadata"]["deletionTimestamp"] = "2026-01-01T00:00:00Z";
    EXPECT_EQ(next(true, "shop-pg-2"), "");
}

TEST(MemberSet, IsPublishedWithItsPrimaryAndBinding) {
    const auto seen = threeOutdated();
    EXPECT_EQ(api::toJson(plan::setStatus(kSet, plan::observeSet(kSet, seen), "shop-pg-1")),
              *base::parseJson(R"({"name":"shop-pg","tier":"database","id":"main","size":3,
                                   "ready":2,"outdated":3,"primary":"shop-pg-1",
                                   "binding":"shop-database"})"));
}

}  // namespace
