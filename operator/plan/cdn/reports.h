// The reports that the operator polls from the nginx edges: the version of their cache (the epoch),
// the origins that they reach, and their counters. An edge stores each counter as a file whose size
// in bytes is the count, so one directory listing (GET /tally/) reports all counters.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "plan/types.h"

namespace plan {

struct Edge {
    std::string pod;
    std::string epoch;                     // the edge's cache version, which each purge changes
    std::vector<bool> originAnswers = {};  // whether each origin responds, in the order of the spec
    // Whether the edge recently served stale responses because an origin returned errors.
    bool staleForErrors = false;
    bool failedLately = false;
};

// Returns the polls for all running edges, including those that still wait for an origin.
std::vector<PodRequest> edgePolls(const api::ScalableApp& app, const Observed& observed);

// Returns the edges that responded to the polls, whether or not they are ready.
std::vector<Edge> edgesOf(const api::ScalableApp& app, const Observed& observed);

std::optional<base::WallTime> edgeSilentSince(const Observed& observed, const std::string& pod);

// Returns the counters in a response to GET /tally/, or nothing for any other response.
std::optional<Counts> edgeCountsIn(const PodAnswer& tally);

// Returns the counters of each edge pod, such as "hit" and "failed".
std::map<std::string, Counts> edgeCounts(const Observed& observed);

}  // namespace plan
