// One question to several pods, and what each of them said.
//
//   PodRequest epoch{.id = "cdn/epoch", .port = 8405, .path = "/epoch"};
//   std::vector<PodRequest> polls = plan::pollEach(pods, epoch);      // "cdn/epoch/POD"
//   for (const auto& [pod, answer] : plan::answersTo(observed, "cdn/epoch")) { ... }
//
// Thread safety: pure functions; answers are those of `observed`.
#pragma once

#include <chrono>
#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "base/json.h"
#include "plan/plan.h"

namespace plan {

// To those of the pods that have an address.
std::vector<PodRequest> pollEach(const std::vector<const base::Json*>& pods,
                                 const PodRequest& poll);

// By pod; none of those that did not answer in time.
std::map<std::string, const PodAnswer*> answersTo(const Observed& observed,
                                                  const std::string& poll);

// How many pods have not answered it for at least so long.
size_t silentFor(std::chrono::seconds time, const Observed& observed, const std::string& poll);

}  // namespace plan
