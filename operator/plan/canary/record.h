// Constants and helpers for `status.canary`, the record of a canary test. The operator and the
// kubectl plugin share them.
#pragma once

#include <chrono>
#include <string>

#include "api/status/canary.h"
#include "base/json.h"
#include "plan/release/candidate.h"

namespace plan {

using api::CanaryStatus;

// An annotation of the canary's Deployment with a user's request: "promote RELEASE", "abort
// RELEASE" or "retry RELEASE". The operator clears the request when it no longer applies.
inline constexpr const char* kCanaryRequestAnnotation = "scalableapp.dev/canary-request";

// How long a test with an unclear result may continue beyond `web.canary.seconds`.
inline constexpr std::chrono::seconds kLongestOvertime{120};

// Returns `status.canary` as JSON, for the canary Deployment's annotation and the plugin's output.
base::Json canaryJson(const CanaryStatus& record);

// Returns a text such as "9 of 12 visitors of the new release failed, and 0 of 40 of the old one".
std::string countsText(const CanaryStatus& record);

// Whether `verb` ("promote", "abort", "retry") can change a release in this step.
bool canaryRequestApplies(const std::string& verb, api::CanaryStep step);

}  // namespace plan
