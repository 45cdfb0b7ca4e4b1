// Volumes of a tier's members, which grow when the spec asks for more; nothing else changes them.
//
//   set["spec"]["volumeClaimTemplates"] = plan::claimsOf(present, plan::claim("data", 5, ""));
//   out.patches = plan::growVolumes(observed, "queue", 10);
//
// A StatefulSet cannot change what it says of its claims: it keeps that, and the claims themselves
// are changed. Thread safety: pure functions; what is returned refers to what was given.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "plan/plan.h"
#include "plan/root_cause.h"

namespace plan {

// As the StatefulSet that is there has them; null: there is none.
std::vector<base::Json> claimsOf(const base::Json* present, base::Json fresh);

// Those that are there and stay.
std::vector<const base::Json*> volumesOf(const Observed& observed, const std::string& tier);

std::vector<Patch> growVolumes(const Observed& observed, const std::string& tier, int64_t sizeGiB);

// Why they stay smaller than asked for; empty: they do not.
std::optional<Cause> growthProblem(const Observed& observed, const std::string& tier,
                                   int64_t sizeGiB);

}  // namespace plan
