// The shop's page and the live page in a browser. `open` and `advise` read the counters of every
// kind of server, through their NetworkPolicies.
#include <gmock/gmock.h>

#include <algorithm>

#include "e2e/all_tiers/application.h"
#include "e2e/support/browser.h"
#include "e2e/support/listeners.h"

namespace live_page_test {
namespace {

using namespace e2e;

class LivePage : public AllTiersTest {};

TEST_F(LivePage, ShowsEveryTierAndASwitchoverAndAdviseFindsNoStepDue) {
    if (!havePower()) {
        GTEST_SKIP() << "needs the local cluster, in whose network the browser runs";
    }
    ASSERT_NO_FATAL_FAILURE(useSharedShop());
    ASSERT_NO_FATAL_FAILURE(sendVisitors({.path = "/products", .requestsPerSecond = 20}));

    // Debian's Selenium belongs to Debian's Python.
    const auto used = power(
        {"exec", "--", "/usr/bin/python3", "-B", E2E_EXAMPLES "/../tests/e2e/support/live_page.py",
         E2E_PLUGIN_FOLDER "/kubectl-scalableapp", ns()},
        400s);
    ASSERT_TRUE(used.ok()) << used.out << used.err;

    // For a while, the metrics API still reports the CPU that the switchover took.
    base::Json advice;
    EXPECT_TRUE(eventually(90s, "no step is due", [&] {
        const auto advised = plugin({"advise", "shop", "--seconds", "8", "-o", "json"});
        advice = base::parseJson(advised.out).value_or({{"error", advised.err}});
        // The local cluster's volumes share the machine's disk, however full that is.
        return advised.ok() && std::ranges::all_of(advice["steps"], [](const base::Json& step) {
                   return step["id"] == "DatabaseDisk";
               });
    })) << base::dumpJson(advice);
    EXPECT_EQ(advice["tooLittleTraffic"], false);
    EXPECT_THAT(base::dumpJson(advice["withinLimits"]), testing::HasSubstr("DatabaseConnections"));
}

class ShopPage : public AllTiersTest {};

TEST_F(ShopPage, AVisitorBuysThroughEveryTier) {
    if (!havePower()) {
        GTEST_SKIP() << "needs the local cluster, in whose network the browser runs";
    }
    ASSERT_NO_FATAL_FAILURE(useSharedShop());
    EXPECT_TRUE(e2e::listenOnBothFamilies(list("pods", "scalableapp.dev/tier")));
    EXPECT_TRUE(
        buysInBrowser(power({"netns", "kn1"}).out, field("service", "shop", "/spec/clusterIP")));
}

}  // namespace
}  // namespace live_page_test
