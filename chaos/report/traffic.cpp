#include "chaos/report/traffic.h"

#include "base/json.h"
#include "chaos/faults/fault.h"

namespace chaos::report {
namespace {

std::string failedOf(const base::Json& counts, const char* total) {
    return std::to_string(base::intAt(counts, "/failed").value_or(0)) + " of " +
           std::to_string(base::intAt(counts, total).value_or(0)) + " failed";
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

std::string unreachedWarning(const base::Json& object, const run::Status& status) {
    if (!status.measurements || status.verdict == run::Verdict::Inconclusive ||
        base::boolAt(object, "/spec/withoutFault") == true) {
        return "";
    }
    const auto spec = api::parseChaosSpec(object);
    const auto* fault = spec ? faults::named(spec->fault.type) : nullptr;
    return fault == nullptr ? "" : fault->unreached(*spec, status);
}

}  // namespace chaos::report
