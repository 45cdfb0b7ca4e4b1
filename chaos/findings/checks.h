// The checks, and what they share. Internal to findings/.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "chaos/findings/findings.h"
#include "chaos/model/window.h"

namespace chaos::findings {

// The evidence, in one sentence. Empty: the check has seen nothing, or cannot tell.
std::string jobsLost(const Observation& seen);
std::string jobsDoneTwice(const Observation& seen);
std::string clientDoesNotReconnect(const Observation& seen);
std::string workerDoesNotReconnect(const Observation& seen);
std::string stuckUntilRestarted(const Observation& seen);
std::string crashesWithoutServer(const Observation& seen);
std::string healthCheckNeedsServer(const Observation& seen);
std::string missingTimeout(const Observation& seen);
std::string readyTooEarly(const Observation& seen);
std::string requestsCutOffAtStop(const Observation& seen);
std::string sessionsDieWithPod(const Observation& seen);
std::string cacheStampede(const Observation& seen);
std::string cpuLimit(const Observation& seen);
std::string slowWhenNew(const Observation& seen);

// "Database and Cache"; empty if the fault took no server away.
std::string serversOf(const Observation& seen);

// Whether the fault did nothing to the requests but replace web pods, so that no lost server and no
// added load explains what they met.
bool onlyReplacedWebPods(const Observation& seen);

// A web pod that became ready during the run.
struct NewPod {
    std::string name;
    base::WallTime readyAt;
    // The pods that it replaces have stopped, so that their last requests are not blamed on it.
    base::WallTime aloneFrom;
    base::WallTime missingFrom;  // from here until `readyAt` the other pods had all the load
};
// None unless onlyReplacedWebPods.
std::vector<NewPod> newWebPods(const Observation& seen);

// The public series, and the views that go straight to web pods. Only those with a header.
std::vector<const probe::Series*> seriesOfWebPods(const Observation& seen);

int64_t countOf(const probes::Window& window, probe::Outcome outcome);
int64_t tallyOf(const probes::Window& window, const std::string& name);

}  // namespace chaos::findings
