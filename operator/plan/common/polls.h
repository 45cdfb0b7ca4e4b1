// Helpers for polls, the operator's repeated read-only requests to pods, and for their answers.
#pragma once

#include <chrono>
#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "base/json.h"
#include "plan/types.h"

namespace plan {

// Returns a copy of `poll` for each pod that has an IP address, with "/POD" appended to its id.
std::vector<PodRequest> pollEach(const std::vector<const base::Json*>& pods,
                                 const PodRequest& poll);

// Adds a poll. If `polls` already has one with the same id, the two are merged: the shorter
// interval applies, and a change that either poll watches for causes a reconcile.
void addPoll(std::vector<PodRequest>& polls, PodRequest poll);

// A poll's digest function that ignores the body, so only a new status code causes a reconcile.
std::string ignoreBody(const PodAnswer& answer);

// Returns the answers to a poll by pod name, as pointers into `observed`. Pods that did not answer
// in time are missing.
std::map<std::string, const PodAnswer*> answersTo(const Observed& observed,
                                                  const std::string& poll);

// Returns the number of pods that have not answered the poll for at least `time`.
size_t silentFor(std::chrono::seconds time, const Observed& observed, const std::string& poll);

}  // namespace plan
