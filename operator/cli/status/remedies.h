// Looks up the remedy for a condition's reason in the planner's table of failures and in its tiers.
#pragma once

#include <string>

#include "base/json_fwd.h"
#include "plan/root_cause.h"

namespace cli {

struct Where {
    std::string namespace_;
    std::string app;
    std::string tier = {};        // empty if the problem is not about one tier
    api::CauseStatus cause = {};  // from causes.h; more specific than the reason
    std::string lastWords = {};   // the last output of the program that ended, if known
    // A pod with this failure. If null, the suggested command covers all pods of the tier.
    const base::Json* pod = nullptr;
};

// Returns a one-line remedy, with a command where there is one. Empty if the user only has to wait,
// or if the reason is unknown.
std::string remedyFor(const std::string& reason, const Where& where);

// Whether the container has restarted, so that its previous log shows why it ended. An empty name
// selects the main container.
bool hasEndedBefore(const base::Json& pod, const std::string& container);

// Returns the `kubectl logs` arguments that show the container that ended: `POD -c CONTAINER
// --previous`, without the parts that do not apply.
std::string logsOf(const base::Json& pod, const std::string& container);

}  // namespace cli
