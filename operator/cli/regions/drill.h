// `kubectl scalableapp region drill`: makes the other region primary and switches back, while
// operator/patroni/regions/ledger.py writes test rows in both. Exits with 0 if the report's verdict
// is Resilient.
#pragma once

#include "cli/regions/pair.h"

namespace cli::regions {

int regionDrillCommand(const Globals& globals, const RegionFlags& flags);

}  // namespace cli::regions
