#include "chaos/report/traffic.h"

#include <set>

#include "base/json.h"

namespace chaos::report {
namespace {

std::string failedOf(const base::Json& counts, const char* total) {
    return std::to_string(base::intAt(counts, "/failed").value_or(0)) + " of " +
           std::to_string(base::intAt(counts, total).value_or(0)) + " failed";
}

// Empty if the fault has another target.
std::string targetedDataTier(const base::Json& run) {
    static const std::set<std::string> kTiers{"Database", "Pooler", "Cache", "Queue", "Bucket"};
    static const std::set<std::string> kFaults{"PodKill",   "ContainerKill", "Freeze",
                                               "NodeDrain", "NodeStop",      "NetworkPartition"};
    const auto fault = base::textAt(run, "/spec/fault/type");
    auto tier = fault == "CacheFlush" ? "Cache" : base::textAt(run, "/spec/target/tier");
    return kTiers.contains(tier) && (kFaults.contains(fault) || fault == "CacheFlush") ? tier : "";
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
    return out;
}

std::string unusedTierWarning(const base::Json& run) {
    constexpr int64_t kNoiseMicroseconds = 50'000;
    const auto tier = targetedDataTier(run);
    const auto* measured = base::at(run, "/status/measurements");
    if (tier.empty() || measured == nullptr || base::boolAt(run, "/spec/withoutFault") == true ||
        base::textAt(run, "/status/verdict") == "Inconclusive") {
        return "";
    }
    const auto number = [&](const char* pointer) {
        return base::intAt(*measured, pointer).value_or(0);
    };
    if (number("/during/failed") + number("/after/failed") + number("/during/slow") > 0 ||
        number("/during/p99Microseconds") >
            2 * number("/before/p99Microseconds") + kNoiseMicroseconds) {
        return "";
    }
    return "nothing shows that the run's HTTP requests use the tier " + tier +
           ", because none failed or slowed down: if they do not, set load.path or load.journeys";
}

}  // namespace chaos::report
