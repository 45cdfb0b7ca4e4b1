// What the web tier does while the application holds every connection slot of the database.
#include <gmock/gmock.h>

#include "plan/database/members.h"
#include "plan/web/hold.h"

namespace database_test {
namespace {

plan::Observed withLogin(const api::ScalableApp& shop, const std::string& login) {
    return running(shop, {{"leader", {.tags = R"({"login": ")" + login + "\"}"}}});
}

TEST(FullSlots, HoldScalingByRequestsUnlessAPoolerStandsBetween) {
    const auto direct = app(R"({"replicas": 0})");
    const auto pooled = app(R"({"replicas": 0, "pooler": {}})");
    EXPECT_EQ(plan::scalingHold(direct, withLogin(direct, "TooManyConnections"), 2).value().reason,
              "TooManyConnections");
    EXPECT_FALSE(plan::scalingHold(direct, withLogin(direct, "Works"), 2));
    EXPECT_FALSE(plan::scalingHold(pooled, withLogin(pooled, "TooManyConnections"), 2));
}

TEST(FullSlots, LetOneOldPodGoFirstInTheRolloutToAPooler) {
    const auto shop = app(R"({"replicas": 0, "pooler": {}})");
    const auto mostUnavailable = [&](const char* login, int pods, int updated) {
        auto seen = withLogin(shop, login);
        auto& web = *find(seen, "Deployment", "shop-web");
        web["spec"]["replicas"] = pods;
        web["status"] = {{"replicas", pods + 1}, {"updatedReplicas", updated}};
        const auto planned = plan::planApp(shop, seen);
        return base::intAt(*find(planned, "Deployment", "shop-web"),
                           "/spec/strategy/rollingUpdate/maxUnavailable");
    };
    EXPECT_EQ(mostUnavailable("TooManyConnections", 9, 1), 1);
    EXPECT_EQ(mostUnavailable("Works", 9, 1), 0);
    EXPECT_EQ(mostUnavailable("TooManyConnections", 9, 10), 0);
    EXPECT_EQ(mostUnavailable("TooManyConnections", 1, 1), 0) << "the only pod stays";
}

}  // namespace
}  // namespace database_test
