// Interprets the spec and status of a ScalableApp with `geo.regions`, for the `region` commands.
#pragma once

#include <cstdint>
#include <string>

#include "api/status/app.h"
#include "base/clock.h"
#include "base/json.h"
#include "base/result.h"

namespace cli::regions {

std::string regionOf(const base::Json& app);

// These three read the condition RegionsInSync.
api::Condition syncCondition(const api::AppStatus& status);
std::string regionMessage(const api::AppStatus& status);
bool isInSync(const api::AppStatus& status);

// Whether the region is in `state` and has reached `term`. The term is a counter that rises with
// each change of the primary region.
bool isIn(const api::AppStatus& status, api::RegionState state, int64_t term = 0);

// The output of `region status`: one region's JSON entry, and the text table of all regions.
base::Json regionSummary(const base::Json& app);
std::string regionsText(const base::Json& apps);

// Returns the spec fields that differ between the regions, except those that are meant to, such as
// `zones`. Each entry is {"field": PATH, "values": {REGION: VALUE}}.
base::Json specDifferences(const base::Json& own, const base::Json& peer);

// These functions return the new `geo.primary`, or an error with the reason and the remedy.
base::Result<base::Json> handoverTo(const std::string& to, const base::Json& source,
                                    const base::Json& target);
base::Result<base::Json> failoverOf(const base::Json& app);
base::Result<base::Json> rejoinOf(const base::Json& app);

// Describes the writes that a forced failover to this region would lose.
std::string lossText(const base::Json& app, base::WallTime now);

}  // namespace cli::regions
