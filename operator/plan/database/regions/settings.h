// What the members are told about `geo.regions`. They decide by themselves which region writes
// (operator/patroni/regions), and the operator only says when a handover may begin.
//
//   const bool mayHandOver = plan::undrained(app, observed).empty();
//
// Thread safety: pure functions.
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

// The part that all clusters share.
contract::Regions regionSettings(const api::ScalableApp& app, const Observed& observed);

// When a handover stops waiting for jobs and queues. Empty: none is being prepared.
std::optional<base::WallTime> drainDeadline(const api::ScalableApp& app);

// What a handover still waits for, in words; empty: nothing.
std::string undrained(const api::ScalableApp& app, const Observed& observed);

std::vector<PodRequest> drainPolls(const api::ScalableApp& app, const Observed& observed);

}  // namespace plan
