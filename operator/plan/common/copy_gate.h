// Which tiers a copy (`spec.copy`) may have: none before or after its life, and only its servers until
// its data is loaded and masked.
//
//   if (plan::gateOf(app, observed) == plan::CopyGate::Closed) { ... admit only the mask ... }
//
// The evidence is an annotation on the database's PVCs. It outlasts the status, and goes with the
// data that it is about. Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "plan/tier.h"

namespace plan {

inline constexpr const char* kCopyTier = "copy";

// On a PVC. The plugin sets the first value, and the operator the others.
inline constexpr const char* kCopyAnnotation = "scalableapp.dev/copy";
inline constexpr const char* kCopyLoaded = "Loaded";
inline constexpr const char* kCopyReleased = "Released";  // without a mask
inline constexpr const char* kCopyMasked = "Masked";

// On a PVC: a time until which the data is not released. The plugin uses it to start watching the
// migration's locks first, and it lapses if the plugin is killed.
inline constexpr const char* kCopyHoldAnnotation = "scalableapp.dev/copy-hold";

enum class CopyGate : std::uint8_t {
    Open,  // also for an application that is no copy
    Closed,
    VolumesExist,  // of an earlier application that was no copy
    Expired,
};

CopyGate gateOf(const api::ScalableApp& app, const Observed& observed);

// Whether the copy's gate is closed at first.
bool isGated(const api::ScalableApp& app);

// Empty: it never expires.
std::optional<base::WallTime> expiryOf(const api::ScalableApp& app);

// Of all tiers, without those being deleted.
std::vector<const base::Json*> claimsOfCopy(const Observed& observed);

// The PVCs are older than the application, and were never those of a copy.
bool hasForeignClaims(const api::ScalableApp& app, const Observed& observed);

bool gateAdmits(CopyGate gate, const Tier& tier);

// Removes from the spec what would give the data to others while the gate is not open.
void limitToGate(CopyGate gate, api::ScalableApp& app);

}  // namespace plan
