// Describes a tier to the kubectl plugin, which has no list of tiers of its own.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "api/status/app.h"

namespace plan {

// The default sort position of a tier in the plugin's lists, after all tiers that set a rank.
inline constexpr int kLastRank = 100;

enum class PodRole : std::uint8_t {
    Program,  // the application's own long-running programs; `restart` rolls them by default
    Task,     // the application's own programs that run to completion
    Server,   // servers that programs log in to; restarted on request, in a safe order
    Support,  // all other pods; the command `restart` accepts only the proxies among them
};

struct TierPods {
    PodRole role = PodRole::Support;
    bool statefulSets = false;    // `restart` patches StatefulSets instead of Deployments
    int logsRank = kLastRank;     // the position among the values of `logs --tier`
    int restartRank = kLastRank;  // the position among the values of `restart --tier`
};

// A row in the diagram of tiers on the status web page that `kubectl scalableapp open` serves.
struct TierRow {
    std::string title;
    std::string engine;
    std::string set = {};      // the row's entry in `status.sets`; empty: all pods of the tier
    bool hasPrimary = false;   // if true, the row is shown as down unless the set's primary serves
    std::string cluster = {};  // the number of the database cluster whose shards the row lists
};

struct TierDiagram {
    int rank = kLastRank;
    // The tiers that may send traffic to this tier. Each must have a lower `rank`. The diagram
    // connects this tier to the first of them that the application has.
    std::vector<const char*> after = {};
    // Returns the tier's rows in the diagram. `app` is the ScalableApp.
    std::vector<TierRow> (*rows)(const base::Json& app, const api::AppStatus& status) = nullptr;
};

// Returns `row` if the status has a summary of the tier, and otherwise no rows.
std::vector<TierRow> rowIfReported(const api::AppStatus& status, const std::string& tier,
                                   TierRow row);

// Returns a row for each of the tier's entries in `status.sets`.
std::vector<TierRow> rowsOfSets(const api::AppStatus& status, const std::string& tier,
                                TierRow (*rowOf)(const std::string& id));

}  // namespace plan
