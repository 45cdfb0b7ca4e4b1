// Objects that somebody else made, and that their owner gives to an application in writing.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "api/labels.h"
#include "reconcile/resources.h"
#include "reconcile/world.h"

namespace {

using base::Json;
using runtime::Outcome;
using test::World;
using testing::HasSubstr;

constexpr const char* kAdopt = "scalableapp.dev/adopt";
const kube::ObjectKey kGiven{"ns", "shop"};

// As clients know it: by a port of its own name, and from outside the cluster by a node's port.
Json oldService() {
    return {{"apiVersion", "v1"},
            {"kind", "Service"},
            {"metadata", {{"namespace", "ns"}, {"name", "shop"}, {"labels", {{"team", "blue"}}}}},
            {"spec",
             {{"type", "NodePort"},
              {"clusterIP", "10.96.0.7"},
              {"selector", {{"app", "shop"}, {"track", "stable"}}},
              {"ports", Json::array({{{"name", "web"},
                                      {"port", 80},
                                      {"protocol", "TCP"},
                                      {"targetPort", "web"},
                                      {"nodePort", 30080}},
                                     {{"name", "metrics"},
                                      {"port", 9090},
                                      {"protocol", "TCP"},
                                      {"targetPort", 9090}}})}}}};
}

Json oldIngress() {
    Json path{{"path", "/"},
              {"pathType", "ImplementationSpecific"},
              {"backend", {{"service", {{"name", "shop"}, {"port", {{"name", "web"}}}}}}}};
    return {
        {"apiVersion", "networking.k8s.io/v1"},
        {"kind", "Ingress"},
        {"metadata", {{"namespace", "ns"}, {"name", "shop"}, {"annotations", {{"limit", "8m"}}}}},
        {"spec",
         {{"ingressClassName", "haproxy"},
          {"rules", Json::array({{{"host", "shop.example"},
                                  {"http", {{"paths", Json::array({path})}}}}})}}}};
}

Json openShop() {
    auto app = test::app();
    app["spec"]["loadBalancer"] = {{"exposure", "Ingress"}, {"host", "shop.example"}};
    return app;
}

void give(World& world, const char* kind, const std::string& to = "shop") {
    world.server->edit(test::typeOf(kind), kGiven,
                       [&](Json& object) { object["metadata"]["annotations"][kAdopt] = to; });
}

bool isOurs(const World& world, const char* kind) {
    const Json object = world.find(kind, "shop").value_or(Json());
    return base::textAt(object, "/metadata/ownerReferences/0/kind") == "ScalableApp";
}

TEST(Adoption, AServiceIsTakenOnceOurPodsServe) {
    World world;
    world.put(oldService());
    world.put(test::app());
    give(world, "Service");
    world.settle();
    EXPECT_TRUE(world.find("Deployment", "shop-web"));
    EXPECT_EQ(world.server->mutations("/services/"), 0U) << "no pod of ours is ready";
    EXPECT_EQ(world.pass().kind(), Outcome::Kind::After) << "nobody tells when it may be taken";

    world.servePods();
    world.settle();
    ASSERT_TRUE(isOurs(world, "Service"));
    auto service = *world.find("Service", "shop");
    const Json selector{{api::kAppLabel, "shop"}, {api::kTierLabel, "web"}};
    EXPECT_TRUE(base::sameJson(service["spec"]["selector"], selector)) << service["spec"];
    EXPECT_EQ(service["metadata"]["labels"]["team"], "blue");
    EXPECT_TRUE(std::any_of(world.events.begin(), world.events.end(), [](const auto& event) {
        return event.reason == "Adopted" && event.note.find("Service") != std::string::npos;
    }));
    world.putReplicaSet();
    world.settle();
    EXPECT_EQ(base::textAt(world.condition("Ready"), "/status"), "True");
}

TEST(Adoption, WhatClientsKnowOfAServiceStays) {
    World world;
    world.put(oldService());
    world.put(test::app({{"ports", Json::array({{{"name", "metrics"}, {"port", 9090}}})}}));
    give(world, "Service");
    world.servePods();
    world.settle();
    ASSERT_TRUE(isOurs(world, "Service"));
    auto spec = world.find("Service", "shop")->at("spec");
    EXPECT_EQ(spec["type"], "NodePort");
    EXPECT_EQ(spec["clusterIP"], "10.96.0.7");
    ASSERT_EQ(spec["ports"].size(), 2U) << spec["ports"];
    EXPECT_EQ(spec["ports"][0]["name"], "web");
    EXPECT_EQ(spec["ports"][0]["nodePort"], 30080);
    EXPECT_EQ(spec["ports"][0]["targetPort"], "http") << "as the port is called in our pods";
    EXPECT_EQ(spec["ports"][1]["targetPort"], "metrics");
}

// Clients that come by another port than 80 find it, and so do the parts of the product that use 80.
TEST(Adoption, APortWithoutANameGetsOneBesideAnother) {
    World world;
    auto service = oldService();
    service["spec"]["ports"] = Json::array({{{"port", 8080}, {"protocol", "TCP"}}});
    world.put(service);
    world.put(test::app());
    give(world, "Service");
    world.servePods();
    world.settle();
    auto ports = world.find("Service", "shop")->at("spec").at("ports");
    ASSERT_EQ(ports.size(), 2U) << ports;
    EXPECT_EQ(ports[0]["port"], 80);
    EXPECT_EQ(ports[1]["port"], 8080);
    EXPECT_EQ(ports[1]["name"], "port-8080");
    EXPECT_EQ(ports[1]["targetPort"], "http");
}

TEST(Adoption, WithoutConsentNothingIsTouched) {
    for (const char* to : {"", "other"}) {
        World world;
        world.put(oldService());
        world.put(test::app());
        if (*to != '\0') {
            give(world, "Service", to);
        }
        world.servePods();
        world.settle();
        EXPECT_EQ(world.server->mutations("/services/"), 0U);
        EXPECT_THAT(base::textAt(world.condition("Stalled"), "/message"),
                    HasSubstr("annotate it with scalableapp.dev/adopt=shop"));
        EXPECT_EQ(base::textAt(world.condition("WebReady"), "/status"), "True");
    }
}

TEST(Adoption, WhatAnotherControlsIsNobodysToGive) {
    World world;
    auto service = oldService();
    service["metadata"]["ownerReferences"] = Json::array({{{"apiVersion", "example.com/v1"},
                                                           {"kind", "Website"},
                                                           {"name", "old-shop"},
                                                           {"uid", "u-1"},
                                                           {"controller", true}}});
    world.put(service);
    world.put(test::app());
    give(world, "Service");
    world.servePods();
    world.settle();
    EXPECT_EQ(world.server->mutations("/services/"), 0U);
    EXPECT_EQ(base::textAt(world.condition("Stalled"), "/reason"), "ObjectConflict");
}

TEST(Adoption, AnIngressFollowsItsService) {
    World world;
    world.put(oldService());
    world.put(oldIngress());
    world.put(openShop());
    world.environment.ingressClass = "nginx";
    world.servePods();
    give(world, "Ingress");
    world.settle();
    EXPECT_FALSE(isOurs(world, "Ingress")) << "the Service is still somebody else's";

    give(world, "Service");
    // Broken off between the two, it goes on where it was.
    world.server->failNext(1, "PATCH", "/ingresses/", 500);
    world.pass();
    EXPECT_TRUE(isOurs(world, "Service"));
    EXPECT_FALSE(isOurs(world, "Ingress"));
    world.settle();
    ASSERT_TRUE(isOurs(world, "Ingress"));
    auto ingress = *world.find("Ingress", "shop");
    EXPECT_EQ(ingress["metadata"]["annotations"]["limit"], "8m");
    EXPECT_EQ(ingress["spec"]["ingressClassName"], "haproxy") << "who serves it now serves it on";
    EXPECT_EQ(ingress["spec"]["rules"], oldIngress()["spec"]["rules"]);
}

TEST(Adoption, APausedApplicationTakesNothing) {
    World world;
    world.put(oldService());
    auto paused = test::app();
    world.put(paused);
    world.servePods();
    world.settle();
    world.editApp([](Json& app) { app["spec"]["management"] = "Observe"; });
    give(world, "Service");
    world.settle();
    EXPECT_EQ(world.server->mutations("/services/"), 0U);
}

// The way back that `kubectl scalableapp adopt` prints: one patch, after which it is a stranger's.
TEST(Adoption, WhatIsTakenBackStaysBack) {
    World world;
    world.put(oldService());
    world.put(test::app());
    give(world, "Service");
    world.servePods();
    world.settle();
    ASSERT_TRUE(isOurs(world, "Service"));
    world.server->edit(test::typeOf("Service"), kGiven, [](Json& service) {
        service["metadata"].erase("ownerReferences");
        service["metadata"]["annotations"].erase(kAdopt);
        service["spec"]["selector"] = {{"app", "shop"}};
    });
    world.server->forgetRequests();
    world.settle();
    EXPECT_EQ(world.server->mutations("/services/"), 0U);
    EXPECT_EQ(base::textAt(world.condition("Stalled"), "/reason"), "ObjectConflict");
}

// Labels in a selector have to hold all at once: one that somebody adds leaves nobody to answer.
TEST(Adoption, ALabelTooManyInTheSelectorIsTakenOut) {
    World world;
    world.bringToRest(test::app());
    world.server->edit(test::typeOf("Service"), kGiven,
                       [](Json& service) { service["spec"]["selector"]["app"] = "other"; });
    world.settle();
    EXPECT_EQ(world.find("Service", "shop")->at("spec").at("selector").size(), 2U);
}

}  // namespace
