// A stored status that the pods contradict.
#include <gmock/gmock.h>

#include "cli/status/out_of_date.h"
#include "cli/stub_cluster.h"

namespace status_out_of_date_test {
namespace {

using base::Json;
using testing::HasSubstr;
using namespace std::chrono_literals;

class OutOfDateStatus : public testing::Test {
  protected:
    Json member(const char* ready, std::chrono::seconds age = 1h) const {
        const Json condition{{"type", "Ready"},
                             {"status", ready},
                             {"lastTransitionTime", base::formatTime(now_ - age)}};
        return {{"metadata", {{"name", "pg"}, {"labels", {{"scalableapp.dev/tier", "database"}}}}},
                {"status", {{"conditions", Json::array({condition})}}}};
    }
    std::string why(const std::vector<Json>& pods) const {
        return cli::whyOutOfDate(api::statusIn<api::AppStatus>(shop_), pods, now_);
    }

    base::WallTime now_ = base::systemClock().wall();
    Json shop_ = base::parseJson(R"({"apiVersion":"scalableapp.dev/v1alpha1","kind":"ScalableApp",
        "metadata":{"name":"shop","namespace":"ns"},"spec":{"web":{"image":"shop:1"}},
        "status":{"conditions":[{"type":"Ready","status":"True"}],"database":{"ready":2}}})")
                     .value();
};

TEST_F(OutOfDateStatus, NeedsAContradictionThatOutlastsAReconcile) {
    const auto ready = member("True");
    EXPECT_EQ(why({ready, member("False", 40s)}), "ready pods: database has 1, not 2");
    EXPECT_EQ(why({ready, member("False", 20s)}), "");
    EXPECT_EQ(why({ready, ready, member("False")}), "") << "the status knows of that one";
    EXPECT_EQ(why({ready}), "");
}

TEST_F(OutOfDateStatus, IsReportedByStatusAndCheck) {
    cli_test::StubCluster cluster;
    cluster.answer(cli_test::kShopPath, {{200, shop_}});
    cluster.answer(
        "/api/v1/namespaces/ns/pods",
        {{200,
          {{"metadata", {{"resourceVersion", "1"}}}, {"items", Json::array({member("False")})}}}});
    EXPECT_THAT(cluster.run({"status", "shop"}).out,
                testing::StartsWith("shop in ns: status out of date"));
    EXPECT_THAT(cluster.run({"status", "shop", "-o", "json"}).out, HasSubstr("has 0, not 2"));
    const auto check = cluster.run({"check", "shop"});
    EXPECT_THAT(check.out, HasSubstr("the status of ns/shop is out of date"));
    EXPECT_EQ(check.exitCode, 1);
}

}  // namespace
}  // namespace status_out_of_date_test
