#include "chaos/findings/findings.h"

#include <algorithm>
#include <array>

#include "base/text.h"
#include "chaos/findings/checks.h"
#include "chaos/verdict/starvation.h"

namespace chaos::findings {
namespace {

struct Check {
    const char* reason;
    std::string (*evidence)(const Observation&);
    const char* remedy;
};

// Whether a check depends on response or recovery times. Such a check is skipped if the probe or
// the controller stalled, for example for lack of CPU, because the measured times are then wrong.
bool restsOnTiming(const Check& check) {
    constexpr std::array kOfTiming{
        clientDoesNotReconnect, workerDoesNotReconnect, stuckUntilRestarted,
        healthCheckNeedsServer, missingTimeout,         readyTooEarly,
        requestsCutOffAtStop,   cacheStampede,          slowWhenNew};
    return std::ranges::count(kOfTiming, check.evidence) > 0;
}

// All checks, the most severe first: lost data, lasting outages, and then temporary errors or
// delays.
constexpr std::array kChecks{
    Check{"JobsLost", jobsLost,
          "acknowledge a job only when it is done, so that the jobs of a killed worker are "
          "delivered again"},
    Check{"JobsDoneTwice", jobsDoneTwice,
          "give each order or job a unique key, so that a retry or a second delivery changes "
          "nothing"},
    Check{"ClientDoesNotReconnect", clientDoesNotReconnect,
          "let the client drop a broken connection and open a new one, with a back-off of a few "
          "seconds at most"},
    Check{"WorkerDoesNotReconnect", workerDoesNotReconnect,
          "let the worker reconnect and subscribe again after an error"},
    Check{"StuckUntilRestarted", stuckUntilRestarted,
          "look for a leaked connection, a deadlock or an unbounded queue, and let the liveness "
          "check see it"},
    Check{"CrashesWithoutServer", crashesWithoutServer,
          "handle the client's errors instead of exiting, and connect on first use instead of at "
          "startup"},
    Check{"HealthCheckNeedsServer", healthCheckNeedsServer,
          "use a health check that needs no server, and that does not wait behind requests which "
          "do"},
    Check{"MissingTimeout", missingTimeout,
          "give the client a timeout for responses well below a second, and serve the page "
          "without the server if that is possible"},
    Check{"ReadyTooEarly", readyTooEarly,
          "let the health check (web.health.path) fail until the pod can serve its pages"},
    Check{"RequestsCutOffAtStop", requestsCutOffAtStop,
          "finish the requests in progress after SIGTERM, or set web.drainSeconds above the "
          "longest request"},
    Check{"SessionsDieWithPod", sessionsDieWithPod,
          "keep sessions in a signed cookie, in the database or in the session store "
          "(cache.purpose)"},
    Check{"CacheStampede", cacheStampede,
          "let one request rebuild a missing entry under a lock, while the others wait for it or "
          "get an older copy"},
    Check{"CPULimit", cpuLimit, "raise or remove the CPU limit, or run more pods"},
    Check{"SlowWhenNew", slowWhenNew,
          "warm the pod up before its health check passes, or set web.warmUpSeconds behind a load "
          "balancer"}};

}  // namespace

std::vector<run::Finding> withNewFindings(std::vector<run::Finding> known,
                                          const Observation& seen) {
    const bool wasStarved = !verdict::starvation(seen.status).empty();
    for (const auto& check : kChecks) {
        if (std::ranges::count(known, check.reason, &run::Finding::reason) > 0 ||
            (wasStarved && restsOnTiming(check))) {
            continue;
        }
        if (auto evidence = check.evidence(seen); !evidence.empty()) {
            known.push_back({check.reason, std::move(evidence), check.remedy,
                             "docs/findings.md#" + base::lowerCase(check.reason)});
        }
    }
    std::ranges::sort(known, {}, [](const run::Finding& one) { return rankOf(one.reason); });
    return known;
}

size_t rankOf(std::string_view reason) {
    return static_cast<size_t>(std::ranges::find(kChecks, reason, &Check::reason) -
                               kChecks.begin());
}

}  // namespace chaos::findings
