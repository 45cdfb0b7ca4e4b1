// The `status` of a ChaosExperiment. experiment_status.cpp describes each field.
#pragma once

#include "chaos/model/restore.h"
#include "chaos/model/statistics.h"
#include "chaos/model/status.h"

namespace chaos {

struct RunCounts {
    int64_t total = 0;
    int64_t resilient = 0;
    int64_t degraded = 0;
    int64_t failed = 0;
    int64_t inconclusive = 0;
    void add(std::optional<run::Verdict> verdict);
    void declare(api::StatusFields& f);
};

struct ExperimentStatus {
    std::optional<int64_t> observedGeneration = {};
    api::Part<Restore> restored = {};
    std::string lastRun = {};
    std::optional<run::Phase> lastPhase = {};
    std::optional<run::Verdict> lastVerdict = {};
    std::optional<int64_t> startedRuns = {};
    api::Part<Statistics> statistics = {};
    api::Part<ExperimentBaseline> accepted = {};
    api::Part<Regression> regression = {};
    RunCounts runs = {};
    api::Conditions conditions = {};
    void declare(api::StatusFields& f);
};

}  // namespace chaos
