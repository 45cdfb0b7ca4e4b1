// A database that runs elsewhere: the application's pods get the user's Secret, and nothing else is
// created.
//
//   const Tier& external = plan::externalDatabaseTier();
//
// Thread safety: pure functions.
#pragma once

#include <vector>

#include "plan/tier.h"

namespace plan {

Tier externalDatabaseTier();

// Also for the source of an import.
std::vector<Binding> externalBindings(const api::ExternalDatabase& external);

}  // namespace plan
