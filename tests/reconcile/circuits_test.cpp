// What load balancers say of their breakers becomes a condition and a metric.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reconcile/world.h"

namespace {

using base::Json;
using testing::HasSubstr;

Json pod(const std::string& name, const std::string& tier, bool ready) {
    return {{"kind", "Pod"},
            {"metadata", {{"name", name}, {"labels", {{"scalableapp.dev/tier", tier}}}}},
            {"status",
             {{"podIP", "10.0.0.1"},
              {"conditions",
               Json::array({{{"type", "Ready"}, {"status", ready ? "True" : "False"}}})}}}};
}

// A child as the cluster's own controllers would make it.
Json made(Json object, const Json& owner) {
    object["apiVersion"] = object["kind"] == "Pod" ? "v1" : "apps/v1";
    auto& metadata = object["metadata"];
    metadata["namespace"] = "ns";
    metadata["labels"]["scalableapp.dev/app"] = "shop";
    metadata["ownerReferences"] = Json::array({{{"apiVersion", "apps/v1"},
                                                {"kind", owner["kind"]},
                                                {"name", owner["metadata"]["name"]},
                                                {"uid", owner["metadata"]["uid"]},
                                                {"controller", true}}});
    return object;
}

void say(test::World& world, const char* state) {
    world.answers["loadBalancer/circuit/lb"] = {
        200, std::string("scalableapp_circuit_state ") + state + "\n"};
    world.reconciler.wake({"ns", "shop"});
}

void silence(test::World& world) {
    world.answers.erase("loadBalancer/circuit/lb");
    world.reconciler.wake({"ns", "shop"});
}

// An application with a load balancer that can be asked.
void runBalanced(test::World& world, const Json& spec) {
    world.servePods();
    world.answers["loadBalancer/usage/lb"] = {200, R"({"maxConnections":9})"};
    world.answers["loadBalancer/servers/lb"] = {200, ""};
    world.answers["loadBalancer/version/lb"] = {200, ""};
    world.answers["loadBalancer/outliers/lb"] = {200, "reaches some idle"};
    Json app = test::app();
    app["spec"].update(spec);
    world.put(app);
    world.settle();
    const Json labels{{"scalableapp.dev/tier", "loadBalancer"}};
    auto set = world.put(
        made({{"kind", "ReplicaSet"}, {"metadata", {{"name", "shop-lb-1"}, {"labels", labels}}}},
             *world.find("Deployment", "shop-lb")));
    world.put(made(pod("lb", "loadBalancer", true), set));
}

void runWithBreaker(test::World& world) {
    runBalanced(world, {{"resilience", {{"circuitBreaker", Json::object()}}}});
}

TEST(Circuits, BecomeAConditionAndLaterLooksWriteNothing) {
    test::World world;
    runWithBreaker(world);
    say(world, "2");
    world.settle();
    EXPECT_EQ(world.condition("CircuitOpen").value("status", ""), "True");
    ASSERT_FALSE(world.events.empty());
    size_t told = 0;
    for (const auto& event : world.events) {
        told += event.reason == "CircuitOpened" ? 1U : 0U;
    }
    EXPECT_EQ(told, 1U);
    world.server->forgetRequests();
    auto outcome = world.pass();
    EXPECT_EQ(world.server->mutations(), 0U);
    EXPECT_GT(outcome.pause(), std::chrono::minutes(1)) << "only the progress deadline";
    // As behind a NetworkPolicy.
    silence(world);
    EXPECT_EQ(world.pass().pause(), std::chrono::seconds(5)) << "silence has a deadline";
    EXPECT_EQ(world.condition("CircuitOpen").value("status", ""), "True") << "for now";
    world.clock.advance(std::chrono::seconds(31));
    world.settle();
    EXPECT_EQ(world.condition("CircuitOpen").value("reason", ""), "BalancersSilent");
    world.server->forgetRequests();
    world.clock.advance(std::chrono::seconds(31));
    EXPECT_GT(world.pass().pause(), std::chrono::minutes(1));
    EXPECT_EQ(world.server->mutations(), 0U) << "it says so once";
}

TEST(Circuits, AreNotPolledForAnApplicationThatHasNoPlan) {
    test::World world;
    runWithBreaker(world);
    world.settle();
    ASSERT_TRUE(world.polling);
    world.editApp([](Json& app) { app["spec"]["web"]["port"] = 0; });
    world.pass();
    EXPECT_EQ(world.condition("Ready").value("reason", ""), "InvalidSpec");
    EXPECT_FALSE(world.polling);
}

TEST(Circuits, WithoutABreakerTheAppRests) {
    test::World world;
    runBalanced(world, {{"loadBalancer", {{"algorithm", "RoundRobin"}}}});
    world.settle();
    world.putReplicaSet();
    world.settle();
    EXPECT_EQ(world.pass().kind(), runtime::Outcome::Kind::Done);
    int looks = world.looks;
    world.pass();
    EXPECT_EQ(world.looks, looks);
}

TEST(Circuits, AreAMetricWhereTheirStateIsKnown) {
    test::World world;
    runWithBreaker(world);
    const std::string metric = R"(scalableapp_circuit_open{name="shop",namespace="ns"} )";
    say(world, "2");
    world.settle();
    EXPECT_THAT(world.metrics.text(), HasSubstr(metric + "1"));
    say(world, "0");
    world.settle();
    EXPECT_THAT(world.metrics.text(), HasSubstr(metric + "0"));
    silence(world);
    world.settle();
    world.clock.advance(std::chrono::seconds(31));
    world.settle();
    EXPECT_THAT(world.metrics.text(), testing::Not(HasSubstr(metric)));
}

}  // namespace
