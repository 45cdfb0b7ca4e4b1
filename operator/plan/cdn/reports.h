// What the edges say of themselves when they are asked: the epoch they are on, the origins they
// reach, and what they count.
//
//   for (const Edge& edge : plan::edgesOf(app, observed)) { ... edge.epoch ... }
//
// An edge keeps its counters as files, each as large as its count; the answer is the listing of
// their folder. Thread safety: pure functions.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "plan/types.h"

namespace plan {

struct Edge {
    std::string pod;
    std::string epoch;                     // that what it gives out belongs to
    std::vector<bool> originAnswers = {};  // in the order of the spec
    // Lately it gave out something beyond its time because an origin answered with errors.
    bool staleForErrors = false;
    bool failedLately = false;
};

// To the edges that run: those that may give something out, and those that wait for an origin.
std::vector<PodRequest> edgePolls(const api::ScalableApp& app, const Observed& observed);

// Those that answered, ready or not.
std::vector<Edge> edgesOf(const api::ScalableApp& app, const Observed& observed);

std::optional<base::WallTime> edgeSilentSince(const Observed& observed, const std::string& pod);

// In an answer to GET /tally/. Empty if it is not one.
std::optional<Counts> edgeCountsIn(const PodAnswer& tally);

// By pod: "hit", "failed", ...
std::map<std::string, Counts> edgeCounts(const Observed& observed);

}  // namespace plan
