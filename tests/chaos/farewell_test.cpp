// What is left of a fault when the release goes in the middle of it: nothing, with a chaos process
// that still works and without one.
#include "chaos/controller/farewell.h"

#include <gtest/gtest.h>

#include "chaos/support/cases.h"

namespace {

using namespace std::chrono_literals;
using base::stringAt;
using chaos::Farewell;
using chaos::fake::Cluster;
using chaos::fake::FaultCase;

class Leaving : public ::testing::TestWithParam<FaultCase> {
  protected:
    void SetUp() override {
        prepare(cluster, GetParam());
        cluster.driveUntil([&] { return phase() == "Observing"; });
        ASSERT_EQ(phase(), "Observing");
    }

    std::string phase() const {
        return cluster.runs().empty() ? "" : base::textAt(cluster.runs()[0], "/status/phase");
    }
    // How long it took; every second something else happens.
    std::chrono::seconds leave(const std::function<void()>& meanwhile) {
        auto begun = cluster.clock.steady();
        while (!farewell.look({}).empty() && cluster.clock.steady() < begun + 5min) {
            meanwhile();
        }
        return std::chrono::duration_cast<std::chrono::seconds>(cluster.clock.steady() - begun);
    }
    void expectNothingHeld() {
        auto left = cluster.leftovers();
        std::erase_if(left, [](const auto& what) { return what.starts_with("pod "); });
        EXPECT_EQ(left, std::vector<std::string>());
        EXPECT_TRUE(base::arrayAt(cluster.runs()[0], "/metadata/finalizers").empty());
    }

    Cluster cluster;
    kube::Client client{cluster.server, {.fieldManager = "end", .mayWrite = {}, .observe = {}}};
    Farewell farewell{client,
                      cluster.clock,
                      {},
                      {.thawImage = "scalableapp:test"},
                      {.power = &cluster.power, .cable = &cluster.cable}};
};

TEST_P(Leaving, TheChaosProcessEndsItsRunItself) {
    EXPECT_LT(leave([&] { cluster.drive(1); }), Farewell::kPatience);
    EXPECT_EQ(phase(), "Done");
    EXPECT_EQ(stringAt(cluster.runs()[0], "/status/reason"), "Aborted");
    expectNothingHeld();
}

TEST_P(Leaving, WithoutAChaosProcessItIsTakenBackAllTheSame) {
    EXPECT_EQ(leave([&] { cluster.clock.advance(1s); }), Farewell::kPatience);
    cluster.moveInjectors();
    EXPECT_EQ(phase(), "Observing") << "nobody was there to go on";
    expectNothingHeld();
}

INSTANTIATE_TEST_SUITE_P(All, Leaving, ::testing::ValuesIn(chaos::fake::lastingFaults()),
                         chaos::fake::nameOfCase);

TEST(LeavingInPeace, WhatCannotBeTakenBackIsWaitedFor) {
    Cluster cluster;
    prepare(cluster, chaos::fake::faultCase("NodeStop"));
    cluster.driveUntil([&] { return !cluster.power.off.empty(); });
    cluster.powerFails = true;
    kube::Client client{cluster.server, {.fieldManager = "end", .mayWrite = {}, .observe = {}}};
    Farewell farewell{client, cluster.clock, {}, {}, {.power = &cluster.power}};
    farewell.look({});
    cluster.clock.advance(1min);
    auto left = farewell.look({});
    ASSERT_EQ(left.size(), 1U);
    EXPECT_EQ(left[0].find("node node-"), 0U) << left[0];
    EXPECT_FALSE(base::arrayAt(cluster.runs()[0], "/metadata/finalizers").empty())
        << "somebody still has to give it back";
    cluster.powerFails = false;
    EXPECT_TRUE(farewell.look({}).empty());
    EXPECT_TRUE(cluster.power.off.empty());
}

}  // namespace
