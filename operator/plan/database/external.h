// The tier of a database that runs elsewhere. The application's pods get the user's Secret, and
// nothing else is created.
#pragma once

#include <vector>

#include "plan/tier.h"

namespace plan {

Tier externalDatabaseTier();

// Returns the bindings that connect pods to an external database, or to the source of an import.
std::vector<Binding> externalBindings(const api::ExternalDatabase& external);

}  // namespace plan
