// The gauges that are derived from a status.
#include "reconcile/app_gauges.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "plan/status.h"
#include "reconcile/world.h"

namespace {

TEST(AppGauges, EachReasonKeepsAWarningWhenThereAreTooMany) {
    plan::TierReport report{.tier = &plan::tiers().front(), .state = {}};
    for (int number = 0; number < 40; ++number) {
        report.state.warnings.push_back({"VolumeAlmostFull", std::to_string(number)});
    }
    report.state.warnings.push_back({"QueueAlmostFull", "orders"});
    report.state.warnings.push_back({"QueueAlmostFull", "mails"});
    const auto app = api::parseScalableApp(test::app(), api::UnknownFields::Ignore);
    const auto verdict = plan::judge(*app, {report}, "", {.children = {}, .now = {}});

    const auto stored = api::fromJson<api::AppStatus>(api::toJson(verdict.status));
    ASSERT_EQ(stored.warnings.size(), api::kMostWarnings);
    EXPECT_EQ(stored.warnings[0].message, "0");
    EXPECT_EQ(stored.warnings[30].message, "30");
    EXPECT_EQ(stored.warnings[31].message, "orders");

    runtime::Metrics metrics;
    reconcile::defineAppGauges(metrics.ofObjects());
    reconcile::measureStatus(metrics.ofObjects(), {"ns", "shop"}, stored);
    EXPECT_THAT(metrics.text(), testing::HasSubstr(R"(reason="QueueAlmostFull")"));
}

}  // namespace
