// The status as the planner reads it.
#include <gtest/gtest.h>

#include "api/scalable_app.h"

namespace {

api::ScalableApp withStatus(const std::string& status) {
    return api::parseScalableApp(*base::parseJson(R"({"apiVersion": "scalableapp.dev/v1alpha1",
        "kind": "ScalableApp", "metadata": {"name": "shop"}, "spec": {"web": {"image": "shop:1"}},
        "status": )" + status + "}"))
        .value();
}

TEST(Remembered, EachClusterHasItsOwnPartOfTheStatus) {
    const auto app = withStatus(R"({"database": {"timeline": 3}, "sharding": {"clusters": [
        {"number": 0, "ready": true},
        {"number": 2, "database": {"timeline": 5}, "backup": {"last": {}}}]}})");
    const auto& first = app.remembered.cluster(0);
    EXPECT_TRUE(first.ready);
    EXPECT_EQ(first.database.timeline, 3);
    EXPECT_FALSE(first.backup.exists);
    EXPECT_FALSE(app.remembered.cluster(1).listed);
    EXPECT_EQ(app.remembered.cluster(2).database.timeline, 5);
    EXPECT_TRUE(app.remembered.cluster(2).backup.exists);
}

TEST(Remembered, AValueOfAnotherTypeCountsAsMissing) {
    const auto app = withStatus(
        R"({"geo": 4, "pooler": {"bound": "yes"}, "operations": {}, "database": {"timeline": "3"}})");
    EXPECT_TRUE(app.remembered.region.summary.is_object());
    EXPECT_FALSE(app.remembered.poolerBound.has_value());
    EXPECT_TRUE(app.remembered.operations.empty());
    EXPECT_EQ(app.remembered.cluster(0).database.timeline, 0);
}

}  // namespace
