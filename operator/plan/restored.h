// An application whose objects come from a backup of its namespace, such as Velero's: they have new
// UIDs and no owners. Both steps here come before its first plan, because the tiers recover a lost
// status only once (common/lost_status.h).
//
//   auto step = plan::adoptOrphans(app, observed, orphans, plan::planApp);
//   if (auto origin = plan::restoredFrom(app, observed); !origin.empty()) { ... }
//
// Thread safety: pure functions.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "plan/types.h"

namespace plan {

inline constexpr const char* kRestoredElsewhere = "RestoredFromOtherNamespace";
// On the release store: the namespace for which the application's Secrets and pods were made. On the
// ScalableApp: the namespace for which the user has checked their own Secrets.
inline constexpr const char* kNamespaceAnnotation = "scalableapp.dev/namespace";

// Gives the orphan the owners of `sibling`.
Patch adoptionPatch(const base::Json& orphan, const base::Json& sibling);

using PlanFunction = Plan (*)(const api::ScalableApp&, const Observed&);

// Gives an owner to the orphans that the application needs. Labels can be copied and forged, so the
// others are neither adopted nor deleted. Empty: there is nothing to do or to wait for.
std::optional<Plan> adoptOrphans(api::ScalableApp app, Observed observed,
                                 const std::vector<base::Json>& orphans, PlanFunction planOf);

// Empty unless the objects were made for another namespace.
std::string restoredFrom(const api::ScalableApp& app, const Observed& observed);

// The Secrets that have the original's hosts or passwords, as this namespace needs them.
std::vector<SecretIntent> secretsToReplace(const api::ScalableApp& app, const Observed& observed);

struct Relocation {
    Plan plan;
    std::string waitsFor;  // with the command; empty: the plan ends the wait
};

// Keeps every pod stopped until nothing leads to the original. `resource`: the ScalableApp.
// `oldSecret`: one of secretsToReplace() that exists; empty: none.
Relocation relocate(const api::ScalableApp& app, const base::Json& resource,
                    const Observed& observed, const std::string& oldSecret);

}  // namespace plan
