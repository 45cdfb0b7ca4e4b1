// Detects a health check that depends on a server such as the database, so that an outage of that
// server makes every web pod unready.
#include <algorithm>

#include "chaos/findings/checks.h"
#include "chaos/model/programs.h"

namespace chaos::findings {
namespace {

// The health check is blamed only if the pods turn unready within this time of the fault's start.
// It is twice what the default readiness probe needs. A later failure suggests overload instead.
constexpr std::chrono::seconds kUnreadyWithin{25};

}  // namespace

std::string healthCheckNeedsServer(const Observation& seen) {
    const auto& status = seen.status;
    const auto servers = serversOf(seen);
    const auto count = [&](bool (*holds)(const run::PodChange&)) {
        return std::ranges::count_if(status.podChanges, [&](const run::PodChange& pod) {
            return pod.worker.empty() && holds(pod);
        });
    };
    const auto unready =
        count([](const run::PodChange& pod) { return pod.unreadyAt && !run::hasCrashed(pod); });
    // Report nothing if requests hung for lack of a timeout. They can occupy every thread, so that
    // even a correct health check fails.
    if (servers.empty() || unready == 0 || !missingTimeout(seen).empty()) {
        return "";
    }
    if (!status.twinPodUid.empty()) {
        // A Dependency fault hits only one extra web pod (the twin). Report nothing if it delays
        // the connections, because that can overload the pod and so fail a correct health check.
        const bool isSlow =
            seen.spec.fault.dependency && seen.spec.fault.dependency->effect == "Delay";
        return isSlow ? ""
                      : "a copy of a web pod failed its health check while it could not reach " +
                            servers;
    }
    // Require that all web pods failed. A node that is short of CPU makes only some unready.
    const auto deleted = count([](const run::PodChange& pod) { return pod.deletedAt.has_value(); });
    const bool anyFailedLate = std::ranges::any_of(status.podChanges, [&](const auto& pod) {
        return pod.worker.empty() && status.intentAt &&
               pod.unreadyAt > *status.intentAt + kUnreadyWithin;
    });
    if (unready + deleted < status.webPodsBefore || anyFailedLate) {
        return "";
    }
    return "all " + std::to_string(unready) +
           " web pods failed their health check during the fault of " + servers;
}

}  // namespace chaos::findings
