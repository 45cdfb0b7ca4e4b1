// Handles an application whose objects come from a backup of its namespace, such as Velero's, and
// so have new UIDs and no owners. Adoption and relocation both run before the first plan, because
// the tiers recover a lost status only once (common/lost_status.h).
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "plan/types.h"

namespace plan {

inline constexpr const char* kRestoredElsewhere = "RestoredFromOtherNamespace";
// On the release store, this annotation names the namespace for which the application's Secrets and
// pods were made. On the ScalableApp, it names the namespace for which the user has checked their
// own Secrets.
inline constexpr const char* kNamespaceAnnotation = "scalableapp.dev/namespace";

// Returns a patch that gives the orphan the owner references of `sibling`.
Patch adoptionPatch(const base::Json& orphan, const base::Json& sibling);

using PlanFunction = Plan (*)(const api::ScalableApp&, const Observed&);

// Returns a plan that adopts the orphans that the application needs, or nothing if there is nothing
// to do or to wait for. Other orphans are neither adopted nor deleted, because labels can be
// forged.
std::optional<Plan> adoptOrphans(api::ScalableApp app, Observed observed,
                                 const std::vector<base::Json>& orphans, PlanFunction planOf);

// Returns the namespace that the objects were made for if it differs from this one, and otherwise
// "".
std::string restoredFrom(const api::ScalableApp& app, const Observed& observed);

// Returns this namespace's versions of the Secrets that have the original's hosts or passwords.
std::vector<SecretIntent> secretsToReplace(const api::ScalableApp& app, const Observed& observed);

struct Relocation {
    Plan plan;
    std::string waitsFor;  // what is awaited, with the command; empty if this plan ends the wait
};

// Keeps every pod stopped until nothing points to the original's servers. `resource` is the
// ScalableApp. `oldSecret` names one of secretsToReplace() that still exists, or is empty.
Relocation relocate(const api::ScalableApp& app, const base::Json& resource,
                    const Observed& observed, const std::string& oldSecret);

}  // namespace plan
