// The closing check: a journey that is repeated after the load, one request a second.
//
//   ClosingCheck check(options, script, clock);
//   if (auto ready = check.readCountsBefore(); !ready) { ... }
//   ... the load ...
//   check.repeat(succeeded, writeLine);
//
// The controller judges the attempts, because only it knows the journeys of all the run's pods.
// Thread safety: none; one thread owns it.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "base/result.h"
#include "chaos/probe/load.h"

namespace chaos::probe {

class ClosingCheck {
  public:
    // `target`: the host, port, headers and fallback of the load. `clock` outlives this.
    ClosingCheck(LoadOptions target, Script script, const base::Clock& clock);

    // Fails if the counts cannot be read, or keep changing although the run sends no load yet.
    base::Status readCountsBefore();
    // Writes each attempt, until the check has passed for long enough for the controller to have read
    // that. `succeeded`: by journey.
    void repeat(const std::map<std::string, int64_t>& succeeded,
                const std::function<void(const std::string&)>& write);

  private:
    // Calls `isOver` with each attempt, and the time for which the attempts have been the same.
    void attempt(
        std::chrono::seconds atMost,
        const std::function<bool(const ClosingAttempt&, std::chrono::milliseconds)>& isOver);
    ClosingAttempt attemptOf(const std::string& failure, const Values& values) const;

    LoadOptions target_;
    Script script_;
    std::vector<std::string> countedJourneys_;
    std::vector<int64_t> before_;
    const base::Clock& clock_;
};

}  // namespace chaos::probe
