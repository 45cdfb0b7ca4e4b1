// The `kubectl scalableapp region` commands except `drill`. Each returns its exit code. They change
// only `geo.primary`, so a commit of that field has the same effect.
#pragma once

#include "cli/regions/pair.h"

namespace cli::regions {

int regionSecretCommand(const Globals& globals, const RegionFlags& flags);
int regionStatusCommand(const Globals& globals, const RegionFlags& flags);
int regionDiffCommand(const Globals& globals, const RegionFlags& flags);
int regionSwitchoverCommand(const Globals& globals, const RegionFlags& flags);
int regionFailoverCommand(const Globals& globals, const RegionFlags& flags);
int regionRejoinCommand(const Globals& globals, const RegionFlags& flags);

// Prints the new `geo.primary` on stderr, because the API server now refuses the old manifest.
void remindOfManifest(const base::Json& primary);

}  // namespace cli::regions
