// What `kubectl apply` makes of a manifest and of what is there.
#include "cli/plan/as_applied.h"

#include <gtest/gtest.h>

namespace {

using base::Json;

Json liveWith(const Json& spec, const Json& applied) {
    return {{"metadata",
             {{"annotations",
               {{"kubectl.kubernetes.io/last-applied-configuration",
                 base::dumpJson({{"spec", applied}})}}}}},
            {"spec", spec}};
}

TEST(AsApplied, WhatTheManifestHasNoMoreGoes) {
    auto live =
        liveWith({{"web", {{"image", "shop:1"}, {"replicas", 3}}}, {"cache", Json::object()}},
                 {{"web", {{"image", "shop:1"}, {"replicas", 3}}}, {"cache", Json::object()}});
    Json wanted{{"web", {{"image", "shop:1"}, {"autoscaling", {{"maxReplicas", 9}}}}}};
    EXPECT_EQ(cli::specAsApplied(live, {{"spec", wanted}}), wanted);
}

TEST(AsApplied, WhatOthersHaveSetStays) {
    auto live = liveWith({{"web", {{"image", "shop:1"}}}, {"cdn", {{"purgeToken", "a"}}}},
                         {{"web", {{"image", "shop:1"}}}, {"cdn", Json::object()}});
    Json wanted{{"web", {{"image", "shop:2"}}}, {"cdn", {{"cacheSizeMiB", 64}}}};
    EXPECT_EQ(cli::specAsApplied(live, {{"spec", wanted}}),
              (Json{{"web", {{"image", "shop:2"}}},
                    {"cdn", {{"purgeToken", "a"}, {"cacheSizeMiB", 64}}}}));
}

TEST(AsApplied, ListsAreReplaced) {
    auto live = liveWith({{"zones", {{{"name", "z1"}}, {{"name", "z2"}}}}},
                         {{"zones", {{{"name", "z1"}}, {{"name", "z2"}}}}});
    Json wanted{{"zones", {{{"name", "z3"}}}}};
    EXPECT_EQ(cli::specAsApplied(live, {{"spec", wanted}}), wanted);
}

TEST(AsApplied, WithoutAFormerApplyTheManifestCounts) {
    Json wanted{{"web", {{"image", "shop:2"}}}};
    EXPECT_EQ(cli::specAsApplied({{"spec", {{"web", {{"replicas", 3}}}}}}, {{"spec", wanted}}),
              wanted);
}

}  // namespace
