// `kubectl scalableapp region ...`, except the drill. Those that change something only set
// `geo.primary`, so a commit does the same.
//
// Thread safety: the main thread. Each returns the exit code.
#pragma once

#include "cli/regions/pair.h"

namespace cli::regions {

int regionSecretCommand(const Globals& globals, const RegionFlags& flags);
int regionStatusCommand(const Globals& globals, const RegionFlags& flags);
int regionDiffCommand(const Globals& globals, const RegionFlags& flags);
int regionSwitchoverCommand(const Globals& globals, const RegionFlags& flags);
int regionFailoverCommand(const Globals& globals, const RegionFlags& flags);
int regionRejoinCommand(const Globals& globals, const RegionFlags& flags);

// On stderr. The API server refuses the old manifest from now on.
void remindOfManifest(const base::Json& primary);

}  // namespace cli::regions
