// Statistics over several runs of one experiment. Inconclusive runs and control runs are excluded.
//
// `failureBoundPermille` bounds the share of runs that would not be Resilient, with 95 %
// confidence. For 0 failures in 10 runs it is 259. It is the upper end of the one-sided interval of
// Clopper and Pearson ("The use of confidence or fiducial limits illustrated in the case of the
// binomial", Biometrika 26, 1934).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/json.h"
#include "chaos/model/sight.h"
#include "chaos/model/statistics.h"

namespace chaos::report {

// Returns the recovery time: from the end of a lasting fault, and otherwise from the first delete.
std::optional<run::Span> recoveryOf(const run::Status& status);

// The parts of a run's status that statistics need.
struct RunResult {
    const base::Json* object = nullptr;  // the ChaosRun, which must outlive the result
    std::optional<run::Verdict> verdict = {};
    base::WallTime end = {};  // the epoch if the run has not finished
    std::optional<run::Span> recovery = {};
};
std::vector<RunResult> resultsOf(const std::vector<base::Json>& runs);

Statistics statisticsOf(const std::vector<RunResult>& results);
Statistics statistics(const std::vector<base::Json>& runs);
// Reduces contradictory counts of stored statistics, so that `resilient` never exceeds `judged`.
Statistics withConsistentCounts(Statistics stored);

// Compares runs with the baseline. The verdict is Worse if significantly more runs were not
// Resilient (Fisher's exact test, one-sided, p ≤ 0.05), or if the median recovery time exceeds the
// baseline's 95th percentile. Better is the reverse. With under five judged runs on a side, it is
// Unknown.
Regression compare(const Statistics& accepted, const Statistics& now);
// Returns the probability of at least `failuresNow` failures if both sets had the same failure
// rate.
double fisher(int64_t failuresBefore, int64_t runsBefore, int64_t failuresNow, int64_t runsNow);

// Returns the upper confidence bound of the failure rate, in 0..1. Returns 1 if there are no runs.
double failureBound(int64_t failures, int64_t runs, double confidence = 0.95);
// The smallest value that at least `share` of the sorted values do not exceed.
int64_t quantile(const std::vector<int64_t>& sorted, double share);

}  // namespace chaos::report
