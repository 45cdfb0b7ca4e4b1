// The database pods' settings for `geo.regions`. The pods decide which region accepts writes
// (operator/patroni/regions). The operator only decides when a handover, the planned switch of the
// primary region, may begin.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "plan/database/feature.h"
#include "plan/types.h"

namespace plan {

DatabaseFeature regionsFeature();

// Returns the part of the region settings that is the same for all of the app's database clusters.
contract::Regions regionSettings(const api::ScalableApp& app, const Observed& observed);

// Returns when a handover stops waiting for jobs and queues, or nothing if none is being prepared.
std::optional<base::WallTime> drainDeadline(const api::ScalableApp& app);

// Describes what a handover still waits for, or returns "" if it may begin.
std::string undrained(const api::ScalableApp& app, const Observed& observed);

std::vector<PodRequest> drainPolls(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
