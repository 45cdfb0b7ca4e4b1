// Determines whether an application is busy or unhealthy, so that a fault would disrupt other work
// or prove nothing. Schedules, runs and `chaos suite` all use this check.
#pragma once

#include <string>

namespace api {
struct ScalableApp;
}

namespace chaos::topology {

enum class Busy {
    No,
    Settling,   // not Ready, or rolling out; every run waits until that ends
    Working,    // an operation runs, or HighErrorRate is set; only manual runs proceed
    Exclusive,  // in maintenance or testing a canary; the probe would be blocked or skew the test
};

struct Activity {
    Busy busy = Busy::No;
    std::string why = {};  // has no changing figures, because a schedule writes it to its status
};

// Returns what the application is busy with.
Activity activityOf(const api::ScalableApp& spec);
bool isImporting(const api::ScalableApp& spec);

}  // namespace chaos::topology
