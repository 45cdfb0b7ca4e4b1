// Helpers for sending one poll to several pods, and for reading their answers.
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
#include "plan/types.h"

namespace plan {

// Skips pods without an address.
std::vector<PodRequest> pollEach(const std::vector<const base::Json*>& pods,
                                 const PodRequest& poll);

// If `polls` has the id already, that poll gets the shorter interval and both digests.
void addPoll(std::vector<PodRequest>& polls, PodRequest poll);

// The digest of a poll whose body does not matter.
std::string ignoreBody(const PodAnswer& answer);

// By pod. Pods that did not answer in time are missing.
std::map<std::string, const PodAnswer*> answersTo(const Observed& observed,
                                                  const std::string& poll);

// The number of pods that have not answered for at least `time`.
size_t silentFor(std::chrono::seconds time, const Observed& observed, const std::string& poll);

}  // namespace plan
