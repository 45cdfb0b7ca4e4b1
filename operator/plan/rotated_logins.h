// The record that `rotate` has replaced the passwords of a tier. Their derived values are earlier
// passwords from then on, so a Secret that has to be generated again gets a random one.
//
//   client.create(configMaps, plan::rotationRecord(app, "cache"), stop);
//
// The record is an empty ConfigMap. Like the Secrets it has no owner, and goes with the namespace.
// Thread safety: pure functions.
#pragma once

#include <set>
#include <string>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/types.h"

namespace plan {

// `rotate` sets it on the servers' pods, which makes the kubelet refresh their Secrets.
inline constexpr const char* kSecretChangedAnnotation = "scalableapp.dev/secret-changed";

// Returns the value of `rotate --tier` that replaces the password of this purpose. Empty: none does.
std::string rotatedWith(const std::string& purpose);

std::string rotationRecordName(const std::string& app, const std::string& tier);
base::Json rotationRecord(const api::ScalableApp& app, const std::string& tier);

// Returns the tiers whose servers show a rotation. The plugin of 0.8 writes no record.
std::set<std::string> visiblyRotatedTiers(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
