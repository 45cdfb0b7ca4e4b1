#include "chaos/report/traffic.h"

#include "base/json.h"
#include "chaos/faults/fault.h"
#include "chaos/findings/caveats.h"
#include "chaos/report/report.h"

namespace chaos::report {
namespace {

std::string failedOf(const base::Json& counts, const char* total) {
    return std::to_string(base::intAt(counts, "/failed").value_or(0)) + " of " +
           std::to_string(base::intAt(counts, total).value_or(0)) + " failed";
}

run::Status statusOfRun(const base::Json& object) {
    return run::parseStatus(object.value("status", base::Json::object()));
}

const faults::Fault* faultOfRun(const base::Json& object, const api::ChaosExperimentSpec& spec) {
    return base::boolAt(object, "/spec/withoutFault") == true ? nullptr
                                                              : faults::named(spec.fault.type);
}

}  // namespace

std::vector<std::pair<std::string, std::string>> trafficLines(const base::Json& document) {
    std::vector<std::pair<std::string, std::string>> out;
    for (const auto& journey : base::arrayAt(document, "/measurements/journeys")) {
        const auto name = base::textAt(journey, "/name");
        out.emplace_back("journey " + name, failedOf(journey, "/finished"));
        for (const auto& step : base::arrayAt(journey, "/steps")) {
            out.emplace_back("step " + name + "/" + base::textAt(step, "/name"),
                             failedOf(step, "/requests"));
        }
    }
    if (const auto relayed = base::intAt(document, "/measurements/relayedConnections")) {
        out.emplace_back("connections disturbed", std::to_string(*relayed));
    }
    if (const auto delayed = base::intAt(document, "/measurements/delayedRequests")) {
        out.emplace_back("requests as slow as the delay", std::to_string(*delayed));
    }
    return out;
}

std::string unreachedWarning(const base::Json& object) {
    const auto spec = api::parseChaosSpec(object);
    return spec ? findings::unreachedCaveat(*spec, statusOfRun(object), faultOfRun(object, *spec))
                : "";
}

std::vector<std::string> caveatsOf(const base::Json& run) {
    const auto status = statusOfRun(run);
    if (!status.caveats.empty()) {
        return status.caveats;
    }
    const auto spec = api::parseChaosSpec(run);
    return spec ? findings::caveatsOf(*spec, status, faultOfRun(run, *spec), nullptr)
                : findings::caveatsOf({}, status, nullptr, nullptr);
}

}  // namespace chaos::report
