// `kubectl scalableapp region drill`: switches to the other region and back while a test writer
// (operator/patroni/regions/ledger.py) runs in each. The exit code is 0 for the verdict Resilient.
#pragma once

#include "cli/regions/pair.h"

namespace cli::regions {

int regionDrillCommand(const Globals& globals, const RegionFlags& flags);

}  // namespace cli::regions
