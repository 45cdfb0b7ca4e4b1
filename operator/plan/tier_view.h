// What the kubectl plugin needs to know about a tier. It has no list of tiers of its own.
//
// Thread safety: plain values and pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/json_fwd.h"

namespace plan {

// Lists are sorted by rank, because their order differs from the one in which tiers are planned.
inline constexpr int kLastRank = 100;

enum class PodRole : std::uint8_t {
    Program,  // the application's own long-running programs; `restart` rolls them by default
    Task,     // the application's own programs that run to completion
    Server,   // what programs log in to; the operator restarts them on request, in a safe order
    Support,  // the others; of these, `restart` offers only the proxies
};

struct TierPods {
    PodRole role = PodRole::Support;
    bool statefulSets = false;    // `restart` patches StatefulSets instead of Deployments
    int logsRank = kLastRank;     // among the values of `logs --tier`
    int restartRank = kLastRank;  // among the values of `restart --tier`
};

// A row of the live page.
struct TierRow {
    std::string title;
    std::string engine;
    std::string set = {};      // the ID in status.sets; empty: all pods of the tier
    bool hasPrimary = false;   // the row is down while the primary of its set does not serve
    std::string cluster = {};  // the number of the database cluster whose shards the row lists
};

struct TierDiagram {
    int rank = kLastRank;
    // The tiers that may send it traffic, all of a lower rank. The first that has a row does.
    std::vector<const char*> after = {};
    // `app` is the ScalableApp with its status.
    std::vector<TierRow> (*rows)(const base::Json& app) = nullptr;
};

// `row`, if the status has a summary of the tier.
std::vector<TierRow> rowIfReported(const base::Json& app, const std::string& tier, TierRow row);

// A row for each of the tier's entries in status.sets.
std::vector<TierRow> rowsOfSets(const base::Json& app, const std::string& tier,
                                TierRow (*rowOf)(const std::string& id));

}  // namespace plan
