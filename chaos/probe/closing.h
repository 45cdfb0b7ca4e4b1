// The closing check is a journey that the probe repeats after the load, at one request a second.
// The controller judges the attempts, because only it knows the journeys of all the run's pods.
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
    // `target` supplies the load's host, port, headers and fallback. `clock` must outlive the
    // check.
    ClosingCheck(LoadOptions target, Script script, const base::Clock& clock);

    // Reads the initial counts, before the load starts. Fails if they are unreadable or keep
    // changing.
    base::Status readCountsBefore();
    // Repeats the check and writes each attempt, until it has passed for long enough for the
    // controller to read the result. `succeeded` has the number of successes of each journey.
    void repeat(const std::map<std::string, int64_t>& succeeded,
                const std::function<void(const std::string&)>& write);

  private:
    // Repeats the journey until `isOver` returns true. `isOver` gets each attempt, and how long the
    // result has been unchanged.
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
