// What the `region` verbs make of a ScalableApp with `geo.regions`, as the API server gave it.
//
//   auto primary = regions::handoverTo("west", east, west);    // {"region": "west", "term": 2}
//
// Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/clock.h"
#include "base/json.h"
#include "base/result.h"

namespace cli::regions {

std::string regionOf(const base::Json& app);

// Of the condition RegionsInSync.
std::string regionMessage(const base::Json& app);
bool isInSync(const base::Json& app);

bool isIn(const base::Json& app, const std::string& state, int64_t term);

base::Json regionSummary(const base::Json& app);
std::string regionsText(const base::Json& summaries);

// Each is {"field": PATH, "values": {REGION: VALUE, ...}}, without the fields that may differ.
base::Json specDifferences(const base::Json& own, const base::Json& peer);

// These return the new `geo.primary`. Error: why not, with the remedy.
base::Result<base::Json> handoverTo(const std::string& to, const base::Json& source,
                                    const base::Json& target);
base::Result<base::Json> failoverOf(const base::Json& app);
base::Result<base::Json> rejoinOf(const base::Json& app);

// What a forced failover to this region would lose.
std::string lossText(const base::Json& app, base::WallTime now);

}  // namespace cli::regions
