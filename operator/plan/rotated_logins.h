// Records that `rotate` has replaced the passwords of a tier. The passwords that the operator
// derives are outdated from then on, so a Secret that has to be generated again gets a random one.
// The record is an empty ConfigMap. Like the Secrets it has no owner, and is deleted with the
// namespace.
#pragma once

#include <set>
#include <string>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/types.h"

namespace plan {

// `rotate` sets this annotation on the servers' pods, which makes the kubelet refresh their
// Secrets.
inline constexpr const char* kSecretChangedAnnotation = "scalableapp.dev/secret-changed";

// Returns the value of `rotate --tier` that replaces the password of this purpose, or "" if none
// does.
std::string rotatedWith(const std::string& purpose);

std::string rotationRecordName(const std::string& app, const std::string& tier);
base::Json rotationRecord(const api::ScalableApp& app, const std::string& tier);

// Returns the tiers whose servers show that they were rotated. This covers rotations by the 0.8
// plugin, which writes no record.
std::set<std::string> visiblyRotatedTiers(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
