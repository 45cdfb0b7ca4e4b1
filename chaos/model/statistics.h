// The statistics in the status of a ChaosExperiment or a ChaosSchedule. report/statistics.h computes
// them, and statistics.cpp describes each field.
#pragma once

#include "api/status/fields.h"

namespace chaos {

struct Statistics {
    int64_t judged = 0;
    int64_t resilient = 0;
    int64_t inconclusive = 0;
    int64_t failureBoundPermille = 1000;  // 95 % upper bound of the failure rate, rounded up
    // The number of runs whose recovery was observed. The next fields are quantiles of their
    // recovery times. For a fault with a duration, the time counts from the fault's end.
    int64_t recovered = 0;
    int64_t p50Milliseconds = 0;
    int64_t p95Milliseconds = 0;
    int64_t maxMilliseconds = 0;
    void declare(api::StatusFields& f);
};

// The statistics of one generation of a ChaosExperiment, which a user has accepted as the norm.
struct ExperimentBaseline {
    Statistics statistics = {};
    std::optional<int64_t> generation = {};
    std::string experimentHash = {};
    void declare(api::StatusFields& f);
};

// The statistics of a ChaosSchedule's runs up to `at`, which a user has accepted as the norm.
struct ScheduleBaseline {
    Statistics statistics = {};
    std::string at = {};  // the text of the annotation scalableapp.dev/accept
    std::string experimentHash = {};
    std::optional<int64_t> generation = {};
    void declare(api::StatusFields& f);
};

SA_WORDS(Trend, Worse, Same, Better, Unknown);

// The comparison of a set of runs with the accepted baseline.
struct Regression {
    Trend verdict = Trend::Unknown;
    std::string message = {};
    void declare(api::StatusFields& f);
};

}  // namespace chaos
