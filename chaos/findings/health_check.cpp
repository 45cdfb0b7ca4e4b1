// Detects a health check that fails while a server is unavailable, and so makes every web pod
// unready.
#include <algorithm>

#include "chaos/findings/checks.h"
#include "chaos/model/programs.h"

namespace chaos::findings {
namespace {

// The time within which pods must turn unready for this finding: twice what the default readiness
// probe needs. Pods that fail later were overloaded.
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
    // Requests that hang can occupy every thread, whatever the health check does.
    if (servers.empty() || unready == 0 || !missingTimeout(seen).empty()) {
        return "";
    }
    if (!status.twinPodUid.empty()) {
        // A slow server overloads a single pod in the same way.
        const bool isSlow =
            seen.spec.fault.dependency && seen.spec.fault.dependency->effect == "Delay";
        return isSlow ? ""
                      : "a copy of a web pod failed its health check while it could not reach " +
                            servers;
    }
    // A node that is short of CPU makes some pods unready, but not all of them.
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
