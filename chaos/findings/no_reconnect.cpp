// Detects application pods that stay broken after a server such as the database is back, and that
// work again once they are replaced.
#include <algorithm>

#include "chaos/findings/checks.h"
#include "chaos/model/programs.h"
#include "chaos/verdict/recovery.h"

namespace chaos::findings {
namespace {

constexpr std::chrono::seconds kLongestBackOff{60};

// Whether a pod of `worker` ("" for web pods) crashed. A restarted process has no stale connection,
// so its outage came from the kubelet's back-off and not from a failure to reconnect.
bool anyCrashed(const Observation& seen, const std::string& worker) {
    return std::ranges::any_of(seen.status.podChanges, [&](const run::PodChange& pod) {
        return pod.worker == worker && run::hasCrashed(pod);
    });
}

std::string curedByReplacing(const Observation& seen, bool workers, const std::string& ofServers) {
    if (!seen.status.recovery) {
        return "";
    }
    for (const auto& repair : seen.status.recovery->repairs) {
        const bool isOfAllWorkers = workers && repair.harm.worker.empty();
        if (repair.outcome == run::RepairOutcome::Helped && repair.isOfWorkers() == workers &&
            (isOfAllWorkers || !anyCrashed(seen, repair.harm.worker))) {
            return (isOfAllWorkers ? "after the recovery" : verdict::afterRecovery(seen.status)) +
                   ofServers + ", " + repair.harm.message + "; that ended when " +
                   verdict::replacedPods(repair) + (repair.replaced == 1 ? " was" : " were") +
                   " replaced";
        }
    }
    return "";
}

}  // namespace

std::string clientDoesNotReconnect(const Observation& seen) {
    const auto servers = serversOf(seen);
    const auto& recovery = seen.status.recovery;
    if (servers.empty() || !recovery) {
        return "";
    }
    // The usual evidence is that replacing a broken pod cures it. But a Dependency fault disturbs
    // only an extra web pod (the twin), which is never replaced. There it is enough that the twin
    // stays broken, because the other web pods show that the server works.
    if (!seen.status.twinPodUid.empty() && !recovery->harm.empty() && recovery->since &&
        seen.status.observedUntil >= *recovery->since + kLongestBackOff && !anyCrashed(seen, "")) {
        return "in a copy of a web pod, " + recovery->harm.front().message + " " +
               verdict::afterRecovery(seen.status) + " of " + servers;
    }
    return curedByReplacing(seen, false, " of " + servers);
}

std::string workerDoesNotReconnect(const Observation& seen) {
    const auto servers = serversOf(seen);
    return servers.empty() ? "" : curedByReplacing(seen, true, " of " + servers);
}

std::string stuckUntilRestarted(const Observation& seen) {
    if (!serversOf(seen).empty()) {
        return "";
    }
    const auto web = curedByReplacing(seen, false, "");
    return web.empty() ? curedByReplacing(seen, true, "") : web;
}

}  // namespace chaos::findings
