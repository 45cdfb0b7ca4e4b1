// What a person can do about a reason that the conditions of a ScalableApp give, as the planner's
// table of failures and its tiers have it.
//
//   cli::remedyFor("ImagePullBackOff", {.namespace_ = "ns", .app = "shop", .tier = "web"});
//
// Thread safety: pure functions.
#pragma once

#include <string>

#include "base/json_fwd.h"
#include "plan/root_cause.h"

namespace cli {

struct Where {
    std::string namespace_;
    std::string app;
    std::string tier = {};       // empty: not about one
    plan::Told told = {};        // the cause (causes.h): it tells more than the reason
    std::string lastWords = {};  // of the program that ended; empty: not known
    // One that fails so; null: none is known, and the command asks all of the tier.
    const base::Json* pod = nullptr;
};

// One line, with the command to type where there is one. Empty: nothing is to be done but to wait,
// or the reason is somebody else's.
std::string remedyFor(const std::string& reason, const Where& where);

// `POD -c CONTAINER --previous`, as far as the pod has it: what `kubectl logs` then shows is the
// container that ended.
std::string logsOf(const base::Json& pod, const std::string& container);

}  // namespace cli
