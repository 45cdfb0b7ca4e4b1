// What the runs of a schedule prove together, though not all of them are kept.
#include "chaos/report/history.h"

#include <gtest/gtest.h>

#include "chaos/model/kinds.h"

namespace {

using base::Json;
using namespace chaos;

Json ended(int day, const char* verdict, int64_t took = 3000) {
    auto date = (day < 10 ? "2026-01-0" : "2026-01-") + std::to_string(day) + "T11:00:00.000000Z";
    return {{"metadata", {{"name", "n-" + std::to_string(day)}}},
            {"status",
             {{"verdict", verdict},
              {"completedAt", date},
              {"measurements", {{"wholeAfterDeleteMilliseconds", took}}}}}};
}

std::vector<std::string> names(const std::vector<report::RunResult>& runs) {
    std::vector<std::string> out;
    for (const auto& run : runs) {
        out.push_back(base::textAt(*run.object, "/metadata/name"));
    }
    return out;
}

TEST(History, OnlyTheTimeOfWhichEveryRunIsThereCounts) {
    // Three Resilient ones are kept: those before the fourth may be gone.
    std::vector<Json> runs{ended(1, "Failed"),    ended(3, "Failed"), ended(4, "Resilient"),
                           ended(5, "Resilient"), ended(6, "Failed"), ended(7, "Resilient")};
    EXPECT_EQ(names(report::complete(report::resultsOf(runs), 3, 10)),
              (std::vector<std::string>{"n-4", "n-5", "n-6", "n-7"}));
    EXPECT_EQ(report::complete(report::resultsOf(runs), 10, 10).size(), 6U);
    EXPECT_TRUE(report::complete(report::resultsOf(runs), 10, 0).empty())
        << "who failed is not known";
    runs.push_back({{"metadata", {{"name", "on"}}}, {"status", {{"phase", "Observing"}}}});
    EXPECT_EQ(report::complete(report::resultsOf(runs), 10, 10).size(), 6U);
}

TEST(History, LaterRunsAreHeldAgainstThoseThatWereAccepted) {
    Json schedule{{"metadata", {{"name", "daily"}}},
                  {"spec", {{"successfulRunsHistoryLimit", 50}, {"failedRunsHistoryLimit", 50}}}};
    std::vector<Json> runs;
    for (int day = 1; day <= 6; ++day) {
        runs.push_back(ended(day, "Resilient"));
    }
    ScheduleStatus status;
    report::addHistory(schedule, runs, status);
    EXPECT_EQ(status.statistics->judged, 6);
    EXPECT_FALSE(status.accepted || status.regression);

    schedule["metadata"]["annotations"][kAcceptAnnotation] = "2026-01-06T12:00:00Z";
    report::addHistory(schedule, runs, status);
    EXPECT_EQ(status.accepted->statistics.resilient, 6);
    EXPECT_EQ(api::word(status.regression->verdict), "Unknown");

    for (int day = 7; day <= 12; ++day) {
        runs.push_back(ended(day, "Failed"));
    }
    report::addHistory(schedule, runs, status);
    EXPECT_EQ(status.statistics->judged, 12);
    EXPECT_EQ(status.accepted->statistics.judged, 6) << "what was accepted stays";
    EXPECT_EQ(api::word(status.regression->verdict), "Worse");
}

TEST(History, ABaselineHoldsOnlyForItsExperiment) {
    for (const bool storedBy06 : {false, true}) {
        const Json web{{"app", "shop"}, {"target", {{"tier", "Web"}}}};
        const Json database{{"app", "shop"}, {"target", {{"tier", "Database"}}}};
        Json schedule{
            {"metadata", {{"annotations", {{kAcceptAnnotation, "2026-01-06T12:00:00Z"}}}}},
            {"spec", {{"successfulRunsHistoryLimit", 50}}}};
        std::vector<Json> runs;
        int64_t generation = 0;
        ScheduleStatus status;
        const auto runSix = [&](const Json& experiment, int firstDay, int64_t took) {
            schedule["spec"]["experiment"] = experiment;
            schedule["metadata"]["generation"] = ++generation;
            for (int day = firstDay; day < firstDay + 6; ++day) {
                runs.push_back(ended(day, "Resilient", took));
                runs.back()["spec"] = experiment;
            }
            report::addHistory(schedule, runs, status);
            return api::word(status.regression->verdict);
        };
        runSix(web, 1, 3000);
        if (storedBy06) {
            status.accepted.edit().experimentHash.clear();
            status.accepted.edit().generation.reset();
        } else {
            runs.clear();
        }
        EXPECT_EQ(runSix(database, 7, 20000), "Unknown") << storedBy06;
        if (!storedBy06) {
            EXPECT_EQ(runSix(web, 13, 20000), "Worse") << "the edit was taken back";
        }
    }
}

TEST(History, WhatIsNoTimeAcceptsNothing) {
    Json schedule{{"metadata", {{"annotations", {{kAcceptAnnotation, "yes"}}}}}};
    ScheduleStatus status;
    report::addHistory(schedule, {ended(1, "Resilient")}, status);
    EXPECT_FALSE(status.accepted);
}

}  // namespace
