// A canary in an application that has gone back to one entry in `geo.regions`.
#include <gmock/gmock.h>

#include "plan/release/canary_cluster.h"

namespace one_region_test {
namespace {

class CanaryInOneRegion : public plan_test::CanaryCluster {};

TEST_F(CanaryInOneRegion, WithdrawsABadReleaseAndPromotesAGoodOne) {
    begin();
    const auto regional = plan_test::app(kWeb, R"({"database":{},
        "loadBalancer":{"algorithm":"RoundRobin"},
        "geo":{"region":"west","primary":{"region":"west","term":2},"regions":[
            {"name":"west","database":"db.west:5432","web":"https://west.example"}]}})");
    cluster_.app.database = regional.database;
    cluster_.app.geo = regional.geo;
    steps();
    ASSERT_NO_FATAL_FAILURE(withdraw());
    EXPECT_EQ(images(), "shop:1 shop:1 shop:1");
    ASSERT_NO_FATAL_FAILURE(test("shop:3"));
    new_ = {.visitors = 60};
    old_ = {.visitors = 180};
    pass(std::chrono::seconds(40));
    EXPECT_EQ(images(), "shop:3 shop:3 shop:3");
}

}  // namespace
}  // namespace one_region_test
