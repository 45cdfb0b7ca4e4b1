// Helpers for sending one poll to several pods, and for reading their answers.
#pragma once

#include <chrono>
#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "base/json.h"
#include "plan/types.h"

namespace plan {

// Returns a copy of `poll` with the id "ID/POD" for each pod that has an address.
std::vector<PodRequest> pollEach(const std::vector<const base::Json*>& pods,
                                 const PodRequest& poll);

// Adds a poll. If `polls` already has its id, that poll gets the shorter interval and both digests.
void addPoll(std::vector<PodRequest>& polls, PodRequest poll);

// The digest function for a poll whose response body does not matter.
std::string ignoreBody(const PodAnswer& answer);

// Returns the answers to a poll by pod name, as pointers into `observed`. Pods that did not answer
// in time are missing.
std::map<std::string, const PodAnswer*> answersTo(const Observed& observed,
                                                  const std::string& poll);

// Returns the number of pods that have not answered the poll for at least `time`.
size_t silentFor(std::chrono::seconds time, const Observed& observed, const std::string& poll);

}  // namespace plan
