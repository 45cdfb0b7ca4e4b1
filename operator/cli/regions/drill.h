// `kubectl scalableapp region drill`: hands over and back while a ledger writes in each region
// (operator/patroni/regions/ledger.py).
//
// Thread safety: the main thread. Returns the exit code: 0 for the verdict Resilient.
#pragma once

#include "cli/regions/pair.h"

namespace cli::regions {

int regionDrillCommand(const Globals& globals, const RegionFlags& flags);

}  // namespace cli::regions
