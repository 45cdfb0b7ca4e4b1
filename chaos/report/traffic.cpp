#include "chaos/report/traffic.h"

#include <format>

#include "chaos/faults/fault.h"
#include "chaos/findings/caveats.h"

namespace chaos::report {
namespace {

const faults::Fault* faultOfRun(const base::Json& object, const api::ChaosExperimentSpec& spec) {
    return base::boolAt(object, "/spec/withoutFault") == true ? nullptr
                                                              : faults::named(spec.fault.type);
}

}  // namespace

LabelledLines trafficLines(const run::Status& status) {
    const auto all = status.measurements.value_or(run::Measurements());
    LabelledLines out;
    for (const auto& journey : all.journeys) {
        out.emplace_back("journey " + journey.name,
                         std::format("{} of {} failed", journey.failed, journey.finished));
        for (const auto& step : journey.steps) {
            out.emplace_back("step " + journey.name + "/" + step.name,
                             std::format("{} of {} failed", step.failed, step.requests));
        }
    }
    if (all.relayedConnections) {
        out.emplace_back("connections disturbed", std::to_string(*all.relayedConnections));
    }
    if (all.delayedRequests) {
        out.emplace_back("requests as slow as the delay", std::to_string(*all.delayedRequests));
    }
    return out;
}

bool mayHaveMissedItsFault(const base::Json& run, const run::Status& status) {
    const auto spec = api::parseChaosSpec(run);
    return spec && !findings::unreachedCaveat(*spec, status, faultOfRun(run, *spec)).empty();
}

std::vector<std::string> caveatsOf(const base::Json& run) {
    return caveatsOf(run, api::statusIn<run::Status>(run));
}

std::vector<std::string> caveatsOf(const base::Json& run, const run::Status& status) {
    if (!status.caveats.empty()) {
        return status.caveats;
    }
    const auto spec = api::parseChaosSpec(run);
    return spec ? findings::caveatsOf(*spec, status, faultOfRun(run, *spec), nullptr)
                : findings::caveatsOf({}, status, nullptr, nullptr);
}

}  // namespace chaos::report
