// Detects an application that waits for an unresponsive server longer than its own clients wait.

#include <algorithm>
#include <tuple>
#include "chaos/findings/checks.h"
#include "chaos/model/harm.h"
#include "chaos/model/measure.h"

namespace chaos::findings {
namespace {

constexpr std::chrono::seconds kBreakerOpensWithin{15};
constexpr std::chrono::seconds kLastSecondsOfSilence{3};
constexpr int64_t kFewestSilentSeconds = 5;

}  // namespace

std::string missingTimeout(const Observation& seen) {
    const auto& dependency = seen.spec.fault.dependency;
    const auto& effects = seen.status.effects;
    if (!dependency || dependency->effect != "Silence" || effects.empty()) {
        return "";
    }
    const auto& [appliedAt, revertedAt] =
        std::tie(effects.front().appliedAt, effects.front().revertedAt);
    if (!appliedAt || !revertedAt) {
        return "";
    }
    // Skip the fault's first seconds, in which a circuit breaker may still be opening. Also skip
    // its last seconds, because a request that begins then may outlast the fault and not time out.
    const auto from = *appliedAt + kBreakerOpensWithin;
    const auto to = *revertedAt - run::kClocksApart - kLastSecondsOfSilence;
    const auto window = probes::over(seen.series, from, to);
    const auto usual = run::usualIn(seen.series, seen.status);
    const auto timeouts = countOf(window, probe::Outcome::Timeout);
    // At least two thirds of the seconds must have timeouts. Fewer may be just the trial requests
    // of a working circuit breaker.
    const auto secondsWithTimeouts = std::ranges::count_if(
        probes::eachSecond(seen.series, from, to),
        [](const auto& one) { return countOf(one, probe::Outcome::Timeout) > 0; });
    if (window.seconds < kFewestSilentSeconds || 3 * secondsWithTimeouts < 2 * window.seconds ||
        timeouts < window.seconds ||
        !run::exceedsUsual({window.sent, timeouts}, {usual.sent, usual.failed()})) {
        return "";
    }
    return std::to_string(timeouts) + " of " + std::to_string(window.sent) +
           " requests got no response in time, although " + serversOf(seen) +
           " had been silent for over " + std::to_string(kBreakerOpensWithin.count()) + " s";
}

}  // namespace chaos::findings
