#include "reconcile/chaos_runs.h"

#include "api/status/chaos_progress.h"
#include "base/json.h"

namespace reconcile {
namespace {

// A run ends by itself by its latest time, and what it held is given back soon after.
constexpr std::chrono::minutes kAbandoned{2};

std::optional<plan::ChaosRun> active(const base::Json& run) {
    const auto progress = api::statusIn<api::ChaosProgress>(run);
    // A run is active from the start of its load until its end.
    if (progress.phase < api::ChaosPhase::SteadyState || progress.isDone() || !progress.abortAt) {
        return std::nullopt;
    }
    bool control = base::boolAt(run, "/spec/withoutFault").value_or(false);
    return plan::ChaosRun{
        .name = base::textAt(run, "/metadata/name"),
        .fault = control ? "ControlRun" : base::textAt(run, "/spec/fault/type"),
        .mustEndBy = std::chrono::ceil<std::chrono::microseconds>(*progress.abortAt + kAbandoned)};
}

}  // namespace

std::optional<plan::ChaosRun> chaosOn(const std::vector<kube::ObjectPtr>& runs,
                                      base::WallTime now) {
    std::optional<plan::ChaosRun> first;
    for (const auto& object : runs) {
        auto run = active(object->json());
        if (run && now < run->mustEndBy && (!first || run->name < first->name)) {
            first = std::move(run);
        }
    }
    return first;
}

}  // namespace reconcile
