#include "chaos/model/statistics.h"

namespace chaos {

using api::kCount;

void Statistics::declare(api::StatusFields& f) {
    f.number("judged", judged, kCount, "Runs with a verdict other than `Inconclusive`.");
    f.number("resilient", resilient, kCount, "Runs that met every expectation.");
    f.number("inconclusive", inconclusive, kCount, "Runs with the verdict `Inconclusive`.");
    f.number("failureBoundPermille", failureBoundPermille, {.most = 1000},
             "Upper bound on the share of runs that would not be `Resilient`, in thousandths, at "
             "95% confidence (Clopper-Pearson, one-sided).");
    f.number("recovered", recovered, kCount, "Runs after which the tier recovered.");
    f.number("p50Milliseconds", p50Milliseconds, kCount, "Median recovery time.");
    f.number("p95Milliseconds", p95Milliseconds, kCount, "95th percentile of the recovery time.");
    f.number("maxMilliseconds", maxMilliseconds, kCount, "Maximum recovery time.");
}

void ExperimentBaseline::declare(api::StatusFields& f) {
    f.number("generation", generation, kCount,
             "Generation of the spec that the baseline runs belong to.");
    f.evenIfEmpty().text("experimentHash", experimentHash, {64},
                         "Digest of the experiment that the baseline belongs to.");
    statistics.declare(f);
}

void ScheduleBaseline::declare(api::StatusFields& f) {
    f.text("at", at, api::kDateTime, "Time up to which runs belong to the baseline.");
    f.text("experimentHash", experimentHash, {64},
           "Digest of the experiment that the baseline belongs to.");
    f.number("generation", generation, kCount,
             "The last generation of the schedule that had this experiment.");
    statistics.declare(f);
}

void Regression::declare(api::StatusFields& f) {
    f.word("verdict", verdict,
           "`Worse` or `Better` if the failure rates differ at the 5% significance level, or one "
           "median recovery time exceeds the other 95th percentile. `Unknown` with fewer than five "
           "runs on either side.");
    f.text("message", message, {1024}, "The figures behind the verdict.");
}

}  // namespace chaos
