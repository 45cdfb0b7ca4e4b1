#include "chaos/model/experiment_status.h"

namespace chaos {

void RunCounts::add(std::optional<run::Verdict> verdict) {
    ++total;
    resilient += verdict == run::Verdict::Resilient ? 1 : 0;
    degraded += verdict == run::Verdict::Degraded ? 1 : 0;
    failed += verdict == run::Verdict::Failed ? 1 : 0;
    inconclusive += verdict == run::Verdict::Inconclusive ? 1 : 0;
}

void RunCounts::declare(api::StatusFields& f) {
    f.number("total", total, api::kSmallCount, "All runs, including those without a verdict.");
    f.number("resilient", resilient, api::kSmallCount, "Runs that met every expectation.");
    f.number("degraded", degraded, api::kSmallCount, "Runs that narrowly missed an expectation.");
    f.number("failed", failed, api::kSmallCount, "Runs with the verdict `Failed`.");
    f.number("inconclusive", inconclusive, api::kSmallCount,
             "Runs with the verdict `Inconclusive`.");
}

void ExperimentStatus::declare(api::StatusFields& f) {
    f.number("observedGeneration", observedGeneration, api::kCount,
             "The generation of the spec whose run was started.");
    f.nullIfEmpty().object("restored", restored, "Set if the object has Velero's restore label.");
    f.text("lastRun", lastRun, {253}, "Name of the last ChaosRun.");
    f.word("lastPhase", lastPhase, "Phase of the last run.");
    f.word("lastVerdict", lastVerdict, "Verdict of the last evaluated run.");
    f.number("startedRuns", startedRuns, api::kCount,
             "Number of runs started for the observed generation, including the control run.");
    f.object("statistics", statistics,
             "Statistics over the runs of the observed generation, excluding control runs.");
    f.object("accepted", accepted,
             "Baseline statistics that later generations are compared with. To set them, annotate "
             "`scalableapp.dev/accept` with the generation.");
    f.nullIfEmpty().object("regression", regression,
                           "Comparison of the statistics with the accepted baseline.");
    f.object("runs", runs, "Number of runs, by verdict.");
    api::declareConditions(f, conditions, {.most = 16},
                           "`Complete`: all runs of this generation have finished.");
}

}  // namespace chaos
