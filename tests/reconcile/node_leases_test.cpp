// When a node counts as overdue, and which applications are woken for it.
#include "reconcile/node_leases.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace {

using base::Json;
using testing::ElementsAre;
using testing::IsEmpty;
using namespace std::chrono_literals;

class NodeLeases : public testing::Test, public base::Clock {
  protected:
    base::SteadyTime steady() const override { return base::SteadyTime(elapsed_); }
    base::WallTime wall() const override { return base::WallTime(1'800'000'000s + elapsed_); }

    Json leaseRenewed(std::chrono::seconds ago) const {
        return {
            {"spec",
             {{"leaseDurationSeconds", 40}, {"renewTime", base::formatMicroTime(wall() - ago)}}}};
    }

    std::set<std::string> overdueFor(const kube::ObjectKey& app, const char* node) {
        return leases_.overdueFor(app, {Json{{"spec", {{"nodeName", node}}}}});
    }

    std::chrono::seconds elapsed_ = 1000s;
    reconcile::NodeLeases leases_{*this};
    const kube::ObjectKey shop_{"ns", "shop"};
};

TEST_F(NodeLeases, OneMissedRenewalWakesTheApplicationsOnThatNodeOnce) {
    overdueFor(shop_, "n1");
    overdueFor({"ns", "blog"}, "n2");
    const auto lease = leaseRenewed(0s);
    EXPECT_EQ(leases_.check("n1", lease).dueIn, 11s);
    elapsed_ += 10s;
    EXPECT_THAT(leases_.check("n1", lease).affected, IsEmpty());
    elapsed_ += 1s;
    EXPECT_THAT(leases_.check("n1", lease).affected, ElementsAre(shop_));
    EXPECT_THAT(leases_.check("n1", lease).affected, IsEmpty());
    EXPECT_THAT(overdueFor(shop_, "n1"), ElementsAre("n1"));
    EXPECT_THAT(overdueFor({"ns", "blog"}, "n2"), IsEmpty());

    EXPECT_THAT(leases_.check("n1", leaseRenewed(0s)).affected, ElementsAre(shop_));
    EXPECT_THAT(overdueFor(shop_, "n1"), IsEmpty());
}

TEST_F(NodeLeases, ANewLeaderKnowsALostNodeAtOnceAndThenIgnoresItsClock) {
    leases_.check("n1", leaseRenewed(60s));
    EXPECT_THAT(overdueFor(shop_, "n1"), ElementsAre("n1"));
    elapsed_ += 10s;
    EXPECT_EQ(leases_.check("n1", leaseRenewed(60s)).dueIn, 11s);
    EXPECT_EQ(leases_.check("n2", leaseRenewed(-1h)).dueIn, 11s);
}

TEST_F(NodeLeases, DeletedLeasesAndApplicationsAreForgotten) {
    leases_.check("n1", leaseRenewed(60s));
    overdueFor(shop_, "n1");
    leases_.forget(shop_);
    EXPECT_THAT(leases_.check("n1", Json()).affected, IsEmpty());
    EXPECT_THAT(overdueFor(shop_, "n1"), IsEmpty());
}

}  // namespace
