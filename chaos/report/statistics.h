// Statistics over several runs of one experiment. Only judged runs count: those that are neither
// Inconclusive nor control runs (runs without a fault).
//
// `failureBoundPermille` is an upper bound, with 95 % confidence, on the share of runs that would
// not be Resilient. For 0 failures in 10 runs it is 259. It is the upper end of the one-sided
// interval of Clopper and Pearson ("The use of confidence or fiducial limits illustrated in the
// case of the binomial", Biometrika 26, 1934).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/json.h"
#include "chaos/model/sight.h"
#include "chaos/model/statistics.h"

namespace chaos::report {

// Returns how long the tier took to recover. The time counts from the end of a fault that has a
// duration, and otherwise from the first pod deletion.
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
// Corrects stored statistics, so that they count no more Resilient runs than judged runs.
Statistics withConsistentCounts(Statistics stored);

// Compares the runs in `now` with the baseline, `accepted`. The result is Worse if significantly
// more runs were not Resilient (Fisher's exact test, one-sided, p ≤ 0.05), or if the median
// recovery time exceeds the baseline's 95th percentile. Better is the reverse. The result is
// Unknown if either has fewer than five judged runs.
Regression compare(const Statistics& accepted, const Statistics& now);
// Fisher's exact test: the chance of at least `failuresNow` failures if the failure rate is
// unchanged.
double fisher(int64_t failuresBefore, int64_t runsBefore, int64_t failuresNow, int64_t runsNow);

// Returns the upper confidence bound of the failure rate, in 0..1. Returns 1 if there are no runs.
double failureBound(int64_t failures, int64_t runs, double confidence = 0.95);
// The smallest value that at least `share` of the sorted values do not exceed.
int64_t quantile(const std::vector<int64_t>& sorted, double share);

}  // namespace chaos::report
