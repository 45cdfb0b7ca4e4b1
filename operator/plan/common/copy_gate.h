// Which tiers a copy (`spec.copy`) may have: none before or after its life, and only its servers until
// its data is loaded and masked and its isolation is proven.
//
//   if (plan::gateOf(app, observed) == plan::CopyGate::Closed) { ... admit only the mask ... }
//
// The evidence is an annotation on the database's PVCs. It outlasts the status, and goes with the
// data that it is about. Thread safety: pure functions.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "api/labels.h"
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

// On a NetworkPolicy, with the value "true": the egress that it allows to copies is intended.
inline constexpr const char* kOpensCopiesAnnotation = "scalableapp.dev/opens-copies";

// The tiers whose pods run the application's own code.
inline constexpr std::array<const char*, 7> kIsolatedTiers{
    "web", "canary", "workers", "jobs", "migration", kCopyTier, api::kRunTier};

// A value of `status.copy.isolation`.
inline constexpr const char* kIsolationEnforced = "Enforced";

enum class CopyGate : std::uint8_t {
    Open,  // also for an application that is no copy
    Closed,
    Unisolated,    // it would be open, but nothing of it runs yet and its isolation is not proven
    VolumesExist,  // of an earlier application that was no copy
    Expired,
};

CopyGate gateOf(const api::ScalableApp& app, const Observed& observed);

// Whether the copy's gate is closed at first.
bool isGated(const api::ScalableApp& app);

// The name of the NetworkPolicy of the copy's programs.
std::string isolationName(const api::ScalableApp& app);

// Whether the copy gets that policy. Without `copy.isolated`, only a copy from before 0.9 does not.
bool isIsolated(const api::ScalableApp& app, const Observed& observed);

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
