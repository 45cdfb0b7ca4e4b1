#include "chaos/report/history.h"

#include <algorithm>

#include "api/chaos_schedule.h"
#include "base/clock.h"
#include "chaos/report/baseline.h"
#include "chaos/report/schedule_history.h"

namespace chaos::report {
namespace {

bool isOver(const RunResult& one) {
    return one.verdict && one.end != base::WallTime();
}

// From when on all runs of a kind are there; none: from the beginning.
base::WallTime keptSince(const std::vector<RunResult>& runs, bool resilient, int64_t limit) {
    std::vector<base::WallTime> ends;
    for (const auto& one : runs) {
        if ((one.verdict == run::Verdict::Resilient) == resilient) {
            ends.push_back(one.end);
        }
    }
    auto kept = static_cast<size_t>(std::max<int64_t>(0, limit));
    if (kept == 0) {
        return base::WallTime::max();
    }
    if (ends.size() < kept) {
        return {};
    }
    std::sort(ends.rbegin(), ends.rend());
    return ends[kept - 1];
}

template <class Keep>
std::vector<RunResult> filtered(std::vector<RunResult> runs, const Keep& keep) {
    std::erase_if(runs, [&](const RunResult& one) { return !keep(one); });
    return runs;
}

// For a baseline that was stored without a digest: the retained runs are the only evidence.
bool wasCurrentExperimentAt(base::WallTime at, const base::Json& schedule,
                            const std::vector<RunResult>& runs) {
    const auto isCurrent = [&](const RunResult& one) {
        return isOfCurrentExperiment(*one.object, schedule);
    };
    const auto accepted =
        filtered(runs, [&](const RunResult& one) { return isOver(one) && one.end <= at; });
    return accepted.empty() ? std::ranges::all_of(runs, isCurrent)
                            : isCurrent(*std::ranges::max_element(accepted, {}, &RunResult::end));
}

// Records the schedule's present experiment in a baseline that belongs to it. The generation counts
// too, because a new default of the definition changes the digest without an edit.
bool confirmBaseline(const base::Json& schedule, bool isKnownToBelong, ScheduleBaseline& accepted) {
    const auto* experiment = base::at(schedule, "/spec/experiment");
    const auto hash = experimentHash(experiment == nullptr ? base::Json() : *experiment);
    const auto generation = base::intAt(schedule, "/metadata/generation").value_or(1);
    if (isKnownToBelong || accepted.experimentHash == hash || accepted.generation == generation) {
        accepted.experimentHash = hash;
        accepted.generation = generation;
        return true;
    }
    if (accepted.experimentHash.empty()) {
        accepted.experimentHash = "earlier";
    }
    return false;
}

}  // namespace

std::vector<RunResult> complete(const std::vector<RunResult>& runs, int64_t resilient,
                                int64_t others) {
    auto done = filtered(runs, isOver);
    auto since = std::max(keptSince(done, true, resilient), keptSince(done, false, others));
    return filtered(std::move(done), [&](const RunResult& one) { return one.end >= since; });
}

void addHistory(const base::Json& schedule, const std::vector<base::Json>& runs,
                ScheduleStatus& status) {
    api::ChaosScheduleSpec limits;
    const auto results = resultsOf(runs);
    auto all = complete(results,
                        base::intAt(schedule, "/spec/successfulRunsHistoryLimit")
                            .value_or(limits.successfulRunsHistoryLimit),
                        base::intAt(schedule, "/spec/failedRunsHistoryLimit")
                            .value_or(limits.failedRunsHistoryLimit));
    std::erase_if(
        all, [&](const RunResult& one) { return !isOfCurrentExperiment(*one.object, schedule); });
    status.statistics = statisticsOf(all);
    auto asked = base::textAt(schedule, "/metadata/annotations/scalableapp.dev~1accept");
    base::WallTime at;
    const bool isNew = asked != status.accepted->at && base::parseTime(asked, at);
    if (isNew) {
        status.accepted = ScheduleBaseline{
            statisticsOf(filtered(all, [&](const RunResult& one) { return one.end <= at; })),
            asked};
    }
    if (!base::parseTime(status.accepted->at, at)) {
        status.accepted.reset();
        return;
    }
    auto& accepted = status.accepted.edit();
    const bool belongs =
        isNew || (accepted.experimentHash.empty() && wasCurrentExperimentAt(at, schedule, results));
    const bool isComparable = confirmBaseline(schedule, belongs, accepted);
    auto later = filtered(all, [&](const RunResult& one) { return one.end > at; });
    status.regression = regressionOf(accepted.statistics, statisticsOf(later), isComparable);
}

}  // namespace chaos::report
