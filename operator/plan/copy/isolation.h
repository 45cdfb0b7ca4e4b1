// The network isolation of a copy: the application's code reaches only the copy's own pods and DNS.
//
// A cluster accepts NetworkPolicies even if it does not enforce them. So a probe Job connects to
// two ports of a target Job, of which its policy allows only one (isolation_check.py).
#pragma once

#include <optional>

#include "api/scalable_app.h"
#include "plan/tier.h"

namespace plan {

inline constexpr const char* kIsolationNotEnforced = "IsolationNotEnforced";
inline constexpr const char* kIsolationOpened = "IsolationOpened";
inline constexpr const char* kIsolationUnknown = "IsolationUnknown";

struct CopyIsolation {
    // The value of `status.copy.isolation`. It is empty for a copy from before isolation was the
    // default.
    std::optional<api::Isolation> verdict = {};
    bool holdsCopy = false;  // if true, no further pod with the application's code may start
    std::optional<Cause> cause = {};
};

CopyIsolation isolationOf(const api::ScalableApp& app, const Observed& observed);

// Adds the NetworkPolicies and the check's Jobs, and removes unneeded Jobs from `out.staying`.
void addIsolation(const api::ScalableApp& app, const Observed& observed, TierIntents& out);

}  // namespace plan
