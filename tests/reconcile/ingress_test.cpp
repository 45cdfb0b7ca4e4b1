// An Ingress is written to by others as well: cert-manager answers the challenge for a certificate
// by a path in it (annotation acme.cert-manager.io/http01-edit-in-place).
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reconcile/resources.h"
#include "reconcile/world.h"

namespace {

using base::Json;
using test::World;
using testing::ElementsAre;

const kube::ObjectKey kIngress{"ns", "shop"};
constexpr const char* kChallenge = "/.well-known/acme-challenge/token";

Json withIngress(const std::string& host = "shop.example") {
    auto app = test::app();
    app["spec"]["loadBalancer"] = {{"exposure", "Ingress"}, {"host", host}};
    return app;
}

Json pathTo(const std::string& path, const std::string& service) {
    return {{"path", path},
            {"pathType", "ImplementationSpecific"},
            {"backend", {{"service", {{"name", service}, {"port", {{"number", 8089}}}}}}}};
}

void addPath(World& world, const Json& path) {
    world.server->edit(test::typeOf("Ingress"), kIngress, [&](Json& ingress) {
        auto& paths = ingress["spec"]["rules"][0]["http"]["paths"];
        paths.insert(paths.begin(), path);
    });
}

// "shop.example/", "shop.example/.well-known/..."
std::vector<std::string> paths(const World& world) {
    std::vector<std::string> out;
    const Json ingress = world.find("Ingress", "shop").value_or(Json());
    for (const auto& rule : base::arrayAt(ingress, "/spec/rules")) {
        for (const auto& path : base::arrayAt(rule, "/http/paths")) {
            out.push_back(base::textAt(rule, "/host") + base::textAt(path, "/path"));
        }
    }
    return out;
}

TEST(Ingress, AChallengeForACertificateStaysUntilItsAuthorTakesItAway) {
    World world;
    world.put(withIngress());
    world.servePods();
    world.settle();
    world.putReplicaSet();
    world.settle();
    ASSERT_EQ(world.condition("Ready")["status"], "True") << world.condition("Ready");
    addPath(world, pathTo(kChallenge, "cm-acme-http-solver"));
    EXPECT_EQ(world.settle(), 0) << "nothing is to be written";
    EXPECT_EQ(world.condition("Ready")["status"], "True") << world.condition("Ready");
    const auto both = ElementsAre(std::string("shop.example") + kChallenge, "shop.example/");
    EXPECT_THAT(paths(world), both);

    world.editApp([](Json& app) {
        app["spec"]["loadBalancer"]["annotations"] =
            Json::array({{{"name", "team"}, {"value", "blue"}}});
    });
    EXPECT_GT(world.settle(), 0);
    EXPECT_EQ((*world.find("Ingress", "shop"))["metadata"]["annotations"]["team"], "blue");
    EXPECT_THAT(paths(world), both) << "an apply of something else leaves it alone";

    world.server->edit(test::typeOf("Ingress"), kIngress, [](Json& ingress) {
        ingress["spec"]["rules"][0]["http"]["paths"].erase(0);
    });
    world.settle();
    EXPECT_THAT(paths(world), ElementsAre("shop.example/"));
}

TEST(Ingress, WhatLeadsToTheApplicationIsAsItsSpecHasIt) {
    World world;
    world.put(withIngress());
    world.settle();
    addPath(world, pathTo("/more", "shop"));
    EXPECT_GT(world.settle(), 0);
    EXPECT_THAT(paths(world), ElementsAre("shop.example/"));
    world.server->edit(test::typeOf("Ingress"), kIngress, [](Json& ingress) {
        ingress["spec"]["rules"][0]["http"]["paths"][0]["backend"]["service"]["name"] = "other";
    });
    world.settle();
    EXPECT_EQ(base::textAt(*world.find("Ingress", "shop"),
                           "/spec/rules/0/http/paths/0/backend/service/name"),
              "shop");
    world.editApp([](Json& app) { app["spec"]["loadBalancer"]["host"] = "new.example"; });
    world.settle();
    EXPECT_THAT(paths(world), ElementsAre("new.example/"));
}

// The path came after the operator last looked at the Ingress.
TEST(Ingress, AnApplyDoesNotOverwriteWhatItHasNotSeen) {
    World world;
    world.put(withIngress());
    world.settle();
    world.editApp([](Json& app) {
        app["spec"]["loadBalancer"]["annotations"] =
            Json::array({{{"name", "team"}, {"value", "blue"}}});
    });
    world.sync();
    addPath(world, pathTo(kChallenge, "cm-acme-http-solver"));
    EXPECT_EQ(world.reconcile().kind(), runtime::Outcome::Kind::Requeue);
    world.settle();
    EXPECT_THAT(paths(world),
                ElementsAre(std::string("shop.example") + kChallenge, "shop.example/"));
}

}  // namespace
