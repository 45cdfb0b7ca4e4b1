// The isolation of a copy: its programs reach only its own pods and DNS.
//
// A cluster accepts NetworkPolicies whether or not it enforces them. So the pod of one Job tries two
// ports of another's, of which its policy allows one (isolation_check.py).
// Thread safety: pure functions.
#pragma once

#include <optional>
#include <string>

#include "api/scalable_app.h"
#include "plan/tier.h"

namespace plan {

inline constexpr const char* kIsolationNotEnforced = "IsolationNotEnforced";
inline constexpr const char* kIsolationOpened = "IsolationOpened";
inline constexpr const char* kIsolationUnknown = "IsolationUnknown";

struct Isolation {
    std::string verdict = {};  // `status.copy.isolation`; empty: the copy is older than the default
    bool holdsCopy = false;    // no further program may start
    std::optional<Cause> cause = {};
};

Isolation isolationOf(const api::ScalableApp& app, const Observed& observed);

// Adds the policies and the check, and takes the check's Jobs out of `staying` when they may go.
void addIsolation(const api::ScalableApp& app, const Observed& observed, TierIntents& out);

}  // namespace plan
