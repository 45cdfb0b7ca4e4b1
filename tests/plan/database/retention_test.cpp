// No edit deletes PVCs while the spec says `Retain`.
#include "plan/stateful/retention.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "plan/database/members.h"
#include "plan/plan.h"

namespace database_test {
namespace {

using base::Json;

class Retention : public testing::Test {
  protected:
    Retention() {
        const auto uid = base::textAt(set(), "/metadata/uid");
        std::erase_if(seen_.children,
                      [](const Json& child) { return child["kind"] == "PersistentVolumeClaim"; });
        seen_.children.push_back(
            {{"apiVersion", "v1"},
             {"kind", "PersistentVolumeClaim"},
             {"metadata",
              {{"name", "data-shop-pg-0"},
               {"uid", "claim"},
               {"ownerReferences", Json::array({{{"uid", uid}, {"controller", true}}})}}}});
    }

    Json& set() { return *find(seen_, "StatefulSet", "shop-pg"); }

    // Applies the plan's patches. True if it deletes the StatefulSet.
    bool reconcile(const api::ScalableApp& spec) {
        const auto plan = plan::planApp(spec, seen_);
        for (const auto& patch : plan.patches) {
            auto& object = *find(seen_, patch.kind, patch.name);
            object = object.patch(patch.operations);
        }
        return std::ranges::any_of(plan.removals,
                                   [](const auto& one) { return one.kind == "StatefulSet"; });
    }

    bool claimsWouldGo() { return !plan::claimsDeletedWith(deleting_, set(), seen_).empty(); }

    const api::ScalableApp deleting_ = app(R"({"replicas": 0})", R"({"deletionPolicy": "Delete"})");
    plan::Observed seen_ = running(deleting_, {{"leader"}});
};

TEST_F(Retention, ComesBeforeTheRemovalOfTheTier) {
    const auto external = app(R"({"external": {"secretName": "rds"}})");
    ASSERT_TRUE(claimsWouldGo());
    EXPECT_FALSE(reconcile(external));
    EXPECT_FALSE(claimsWouldGo());
    EXPECT_EQ(set()["spec"]["persistentVolumeClaimRetentionPolicy"]["whenDeleted"], "Retain");
    EXPECT_TRUE(reconcile(external));
}

TEST_F(Retention, ReachesAPausedApplication) {
    EXPECT_FALSE(reconcile(app(R"({"replicas": 0})", R"({"management": "Observe"})")));
    EXPECT_FALSE(claimsWouldGo());
}

TEST_F(Retention, ReachesATierThatIsRefused) {
    EXPECT_FALSE(reconcile(app(R"({"resources": {"limits": {"memory": "1Mi"}}})")));
    EXPECT_FALSE(claimsWouldGo());
}

TEST_F(Retention, IsNotForcedOnAnApplicationThatAsksForDeletion) {
    EXPECT_TRUE(reconcile(
        app(R"({"external": {"secretName": "rds"}})", R"({"deletionPolicy": "Delete"})")));
    EXPECT_TRUE(claimsWouldGo());
}

}  // namespace
}  // namespace database_test
