// What the API server refuses of one tier holds up no patch and no order of another.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "reconcile/world.h"

namespace {

using base::Json;

class TierIsolation : public testing::Test {
  protected:
    // Each tier with a claim that has to grow.
    TierIsolation() {
        auto app = test::app();
        app["spec"]["database"] = {{"replicas", 0}};
        app["spec"]["cache"] = {{"purpose", "Session"}, {"highlyAvailable", false}};
        app["spec"]["queue"] = {{"queues", Json::array({{{"name", "orders"}}})}};
        world.put(app);
        world.settle();
        for (const char* tier : {"database", "cache", "queue"}) {
            auto claim = child("PersistentVolumeClaim", claimOf(tier), tier);
            claim["spec"]["resources"]["requests"]["storage"] = "1Mi";
            claim["status"]["phase"] = "Bound";
            world.put(claim);
        }
    }

    static std::string claimOf(const std::string& tier) {
        return tier == "database" ? "data-shop-pg-0"
               : tier == "cache"  ? "data-shop-sessions-0"
                                  : "data-shop-rabbitmq-0";
    }

    static Json child(const char* kind, const std::string& name, const char* tier) {
        Json labels{{"scalableapp.dev/app", "shop"}, {"scalableapp.dev/tier", tier}};
        return {{"apiVersion", "v1"},
                {"kind", kind},
                {"metadata", {{"name", name}, {"namespace", "ns"}, {"labels", labels}}}};
    }

    bool hasGrown(const char* tier) const {
        return base::textAt(*world.find("PersistentVolumeClaim", claimOf(tier)),
                            "/spec/resources/requests/storage") != "1Mi";
    }

    void refuseService(const std::string& name) {
        world.server->drop(test::typeOf("Service"), {"ns", name});
        world.server->failNext(1, "PATCH", "/services/" + name, 403);
    }

    test::World world;
};

TEST_F(TierIsolation, AClaimThatCannotGrowStopsNoOtherTiersClaim) {
    world.server->failNext(1, "PATCH", "/persistentvolumeclaims/" + claimOf("cache"), 403);
    world.pass();
    EXPECT_FALSE(hasGrown("cache"));
    EXPECT_TRUE(hasGrown("database"));
    EXPECT_TRUE(hasGrown("queue"));
    EXPECT_THAT(base::textAt(world.condition("Ready"), "/message"),
                testing::StartsWith("cache: VolumeCannotGrow"));
}

TEST_F(TierIsolation, ARefusedObjectStopsThePatchesOfItsOwnTierOnly) {
    refuseService("shop-pg-ro");
    world.pass();
    EXPECT_FALSE(hasGrown("database"));
    EXPECT_TRUE(hasGrown("queue"));
}

TEST_F(TierIsolation, OrdersGoOutBesideARefusedObjectAndARefusedLoginIsAnEvent) {
    auto pod = child("Pod", "shop-pg-0", "database");
    pod["metadata"]["ownerReferences"] = Json::array(
        {{{"apiVersion", "apps/v1"},
          {"kind", "StatefulSet"},
          {"name", "shop-pg"},
          {"controller", true},
          {"uid", base::textAt(*world.find("StatefulSet", "shop-pg"), "/metadata/uid")}}});
    pod["status"] = {{"phase", "Running"}, {"podIP", "10.0.0.1"}};
    world.put(pod);
    world.answers = {{"database/shop-pg-0/cluster", {200, R"({"members":[{"name":"shop-pg-0"}]})"}},
                     {"database/shop-pg-0/config", {200, R"({"ttl":30})"}},
                     {"database/shop-pg-0/PATCH /config", {401, ""}}};
    auto refusedLogins = [&] {
        return std::count_if(world.events.begin(), world.events.end(),
                             [](const auto& event) { return event.reason == "LoginRefused"; });
    };
    refuseService("shop-pg-ro");
    world.pass();
    EXPECT_EQ(refusedLogins(), 0);
    refuseService("shop-queue");
    world.pass();
    EXPECT_EQ(refusedLogins(), 1);
}

struct Guard {
    const char* apiVersion;
    const char* kind;
    const char* name;
    const char* statefulSet;
};

TEST(ForeignGuard, KeepsTheServersThatDependOnItFromBeingMade) {
    constexpr const char* kRbac = "rbac.authorization.k8s.io/v1";
    constexpr const char* kNetworking = "networking.k8s.io/v1";
    for (const auto& guard :
         {Guard{"v1", "ServiceAccount", "shop-pg", "shop-pg"},
          Guard{kRbac, "Role", "shop-pg", "shop-pg"},
          Guard{kRbac, "RoleBinding", "shop-pg", "shop-pg"},
          Guard{kNetworking, "NetworkPolicy", "shop-pg", "shop-pg"},
          Guard{kNetworking, "NetworkPolicy", "shop-cache", "shop-redis"},
          Guard{kNetworking, "NetworkPolicy", "shop-rabbitmq", "shop-rabbitmq"}}) {
        SCOPED_TRACE(std::string(guard.kind) + " " + guard.name);
        test::World world;
        world.put({{"apiVersion", guard.apiVersion},
                   {"kind", guard.kind},
                   {"metadata", {{"name", guard.name}, {"namespace", "ns"}}}});
        auto app = test::app();
        app["spec"]["database"] = {{"replicas", 0}};
        app["spec"]["cache"] = {{"highlyAvailable", false}};
        app["spec"]["queue"] = {{"queues", Json::array({{{"name", "orders"}}})}};
        world.put(app);
        world.pass();
        world.pass();
        EXPECT_EQ(base::textAt(world.condition("Ready"), "/reason"), "ObjectConflict");
        for (const std::string set : {"shop-pg", "shop-redis", "shop-rabbitmq"}) {
            EXPECT_EQ(bool(world.find("StatefulSet", set)), set != guard.statefulSet) << set;
        }
        if (guard.kind == std::string("Role")) {
            EXPECT_FALSE(world.find("RoleBinding", "shop-pg"));
        }
    }
}

}  // namespace
