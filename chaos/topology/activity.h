// Whether an application is busy or unwell, so that a fault would disturb it or prove nothing.
// Schedules, runs and `chaos suite` all decide by this. Thread safety: pure.
#pragma once

#include <string>

#include "base/json_fwd.h"

namespace api {
struct ScalableApp;
}

namespace chaos::topology {

enum class Busy {
    No,
    Settling,   // not Ready, or rolling out: every run waits for the end
    Working,    // an operation or HighErrorRate: a person may test that on purpose
    Exclusive,  // the probe would not reach the application, or would vote on a release
};

struct Activity {
    Busy busy = Busy::No;
    std::string why = {};  // has no changing figures, because a schedule writes it to its status
};

// `spec`: what the parser has made of `app`.
Activity parseActivity(const base::Json& app, const api::ScalableApp& spec);
bool isImporting(const api::ScalableApp& spec);

}  // namespace chaos::topology
