// Looks up the advice for a condition's reason in plan::failures() and in each tier's remedies.
#pragma once

#include <string>

#include "base/json_fwd.h"
#include "plan/root_cause.h"

namespace cli {

struct Where {
    std::string namespace_;
    std::string app;
    std::string tier = {};        // empty if the problem is not about one tier
    api::CauseStatus cause = {};  // the underlying cause, which is more specific than the reason
    std::string lastWords = {};   // the last log lines of the crashed container, if known
    // A pod with this failure. If null, the suggested command covers all pods of the tier.
    const base::Json* pod = nullptr;
};

// Returns a one-line remedy, with a command where there is one. Empty if the user only has to wait,
// or if the reason is unknown.
std::string remedyFor(const std::string& reason, const Where& where);

// Whether the container has restarted, so that its previous log shows why it ended. An empty name
// selects the main container.
bool hasEndedBefore(const base::Json& pod, const std::string& container);

// Returns the `kubectl logs` arguments for a crashed container: `POD [-c CONTAINER] [--previous]`.
std::string logsOf(const base::Json& pod, const std::string& container);

}  // namespace cli
