#include "plan/outage.h"

#include <algorithm>
#include <array>
#include <optional>
#include <string_view>
#include <vector>

#include "api/condition.h"
#include "base/json.h"
#include "plan/common/children.h"
#include "plan/tier.h"

namespace plan {
namespace {

using base::Json;

// The part of a status that is about one tier.
struct TierInStatus {
    const Json& status;
    const Json& summary;
    api::Condition condition;

    bool isTrue() const { return condition.status == api::kTrue; }
};

bool reportsReadyPod(const Json& summary) {
    return base::intAt(summary, "/ready").value_or(0) > 0;
}

bool reportsFlag(const Json& object, const char* pointer) {
    return base::boolAt(object, pointer).value_or(false);
}

const Json* setNamed(const Json& status, std::string_view name) {
    const auto& sets = base::arrayAt(status, "/sets");
    const auto found = std::ranges::find_if(
        sets, [&](const Json& set) { return base::viewAt(set, "/name") == name; });
    return found == sets.end() ? nullptr : &*found;
}

// Returns the size of a set without the new members that have never served, whose absence does not
// affect visitors.
int64_t establishedMembers(const Json& set) {
    return base::intAt(set, "/size").value_or(0) - base::intAt(set, "/starting").value_or(0);
}

bool isStartingSet(const Json* set) {
    return set != nullptr && set->contains("starting") && establishedMembers(*set) == 0;
}

bool servesWithOnePod(const TierInStatus& tier) {
    return reportsReadyPod(tier.summary) && tier.condition.reason != "NoServers";
}

// Ready members that the operator cannot poll are no evidence of an outage.
bool clusterServesVisitors(const TierInStatus& tier) {
    return tier.isTrue() || reportsFlag(tier.summary, "/writesWithoutStandby") ||
           (tier.condition.reason == "MembersSilent" && reportsReadyPod(tier.summary));
}

bool shardsServeVisitors(const TierInStatus& tier) {
    bool allHaveReadyPods = true;
    bool allHavePrimaries = true;
    bool oneAwaitsStandby = false;
    for (const auto& cluster : base::arrayAt(tier.summary, "/clusters")) {
        const auto* members = base::intAt(cluster, "/number") == 0
                                  ? base::at(tier.status, "/database")
                                  : base::at(cluster, "/database");
        if (members != nullptr &&
            !isStartingSet(setNamed(tier.status, base::viewAt(cluster, "/name")))) {
            allHaveReadyPods = allHaveReadyPods && reportsReadyPod(*members);
            allHavePrimaries = allHavePrimaries && members->contains("primary");
            oneAwaitsStandby = oneAwaitsStandby || reportsFlag(*members, "/writesWithoutStandby");
        }
    }
    return tier.isTrue() || (oneAwaitsStandby && allHavePrimaries) ||
           (tier.condition.reason == "MembersSilent" && allHaveReadyPods);
}

bool oneRegionWrites(const TierInStatus& tier) {
    return reportsFlag(tier.summary, "/writable") || reportsFlag(tier.summary, "/peerWrites");
}

// A full cache or queue still counts as serving. It refuses only some requests, which the error
// rate shows.
bool cacheServesVisitors(const TierInStatus& tier) {
    bool allHaveReadyPods = true;
    bool allHavePrimaries = true;
    bool oneStarts = false;
    for (const auto& set : base::arrayAt(tier.status, "/sets")) {
        if (base::viewAt(set, "/tier") != "cache") {
            continue;
        }
        const bool starts = isStartingSet(&set);
        oneStarts = oneStarts || starts;
        allHaveReadyPods = allHaveReadyPods && (starts || reportsReadyPod(set));
        allHavePrimaries = allHavePrimaries && (starts || set.contains("primary"));
    }
    return allHaveReadyPods &&
           (tier.condition.reason != "NoPrimary" || (oneStarts && allHavePrimaries));
}

bool brokersHaveMajority(const TierInStatus& tier) {
    return std::ranges::all_of(base::arrayAt(tier.status, "/sets"), [](const Json& set) {
        return base::viewAt(set, "/tier") != "queue" ||
               2 * base::intAt(set, "/ready").value_or(0) > establishedMembers(set);
    });
}

// Whether a tier's summary describes an external server. An external bucket has the summary
// "external", and an external database has only `secretName`.
bool isExternalServer(const Json& summary) {
    return base::viewAt(summary, "/summary") == "external" ||
           (summary.contains("secretName") && !summary.contains("summary"));
}

bool bucketServesVisitors(const TierInStatus& tier) {
    return tier.isTrue() || isExternalServer(tier.summary);
}

struct NeededTier {
    const char* name;
    bool (*serves)(const TierInStatus& tier);
    bool isDatabase = false;
    // Whether the tier counts as started only once its condition is True, instead of as soon as it
    // serves.
    bool startsByCondition = false;
};

// The tiers that visitors depend on. Workers, jobs and backups are not listed, because no request
// waits for them. The web tier is last, because its start depends on the database's start.
constexpr auto kNeededTiers = std::to_array<NeededTier>(
    {{.name = "database", .serves = clusterServesVisitors, .isDatabase = true},
     {.name = "geo", .serves = oneRegionWrites, .startsByCondition = true},
     {.name = "pooler", .serves = servesWithOnePod, .isDatabase = true},
     {.name = "sharding", .serves = shardsServeVisitors, .isDatabase = true},
     {.name = "cache", .serves = cacheServesVisitors, .startsByCondition = true},
     {.name = "queue", .serves = brokersHaveMajority, .startsByCondition = true},
     {.name = "bucket", .serves = bucketServesVisitors},
     {.name = "loadBalancer", .serves = servesWithOnePod},
     {.name = "cdn", .serves = servesWithOnePod},
     {.name = "web", .serves = servesWithOnePod}});

api::Condition conditionInStatus(const Json& status, std::string_view type) {
    for (const auto& condition : base::arrayAt(status, "/conditions")) {
        if (base::viewAt(condition, "/type") == type) {
            api::Condition out;
            out.status = base::textAt(condition, "/status");
            out.reason = base::textAt(condition, "/reason");
            return out;
        }
    }
    return {};
}

const Json* tierSummaryIn(const Json& status, const char* tier) {
    return base::at(status, std::string("/") + tier);
}

const char* conditionTypeOfTier(std::string_view name) {
    return std::ranges::find_if(tiers(), [&](const Tier& one) { return name == one.name; })
        ->condition;
}

TierInStatus tierInStatus(const Json& status, const Json& summary, std::string_view name) {
    return {.status = status,
            .summary = summary,
            .condition = conditionInStatus(status, conditionTypeOfTier(name))};
}

bool isListedAsStarting(const Json& status, std::string_view tier) {
    return std::ranges::any_of(base::arrayAt(status, "/startingTiers"),
                               [&](const Json& one) { return base::viewAt(one, "") == tier; });
}

// Whether the application writes to another database: the primary region's, or an import's source
// before the cutover.
bool writesGoElsewhere(const Json& status) {
    const auto step = base::viewAt(status, "/database/import/step");
    return base::boolAt(status, "/geo/writable") == false || step == "Checking" ||
           step == "Copying" || step == "Following";
}

bool wasStoppedByHand(const Json& status) {
    return conditionInStatus(status, "Paused").status == api::kTrue &&
           std::ranges::any_of(kNeededTiers, [&](const NeededTier& tier) {
               const auto* summary = tierSummaryIn(status, tier.name);
               return summary != nullptr && base::intAt(*summary, "/replicas") == 0 &&
                      !isListedAsStarting(status, tier.name);
           });
}

// Whether a `Recreate` rollout interrupts the application as planned. The interruption of a failed
// release counts as an outage, because it needs intervention.
bool isInterruptedAsExpected(const Json& status) {
    const auto& releases = base::arrayAt(status, "/web/releases");
    return reportsFlag(status, "/recreate/interrupted") &&
           conditionInStatus(status, "Stalled").status != api::kTrue &&
           (releases.empty() || !releases.back().contains("cause"));
}

// Returns the number of ready pods in the tier's workloads, or nothing if the tier has no workload.
std::optional<int64_t> readyInWorkloadsOf(std::string_view tier,
                                          const std::vector<Json>& children) {
    std::optional<int64_t> out;
    for (const auto& child : children) {
        const auto kind = base::viewAt(child, "/kind");
        if ((kind == "Deployment" || kind == "StatefulSet") && tierOf(child) == tier) {
            out = out.value_or(0) + base::intAt(child, "/status/readyReplicas").value_or(0);
        }
    }
    return out;
}

void markTierWithoutPods(Json& status, const char* tier) {
    status[tier].erase("writesWithoutStandby");
    for (auto& condition : status["conditions"]) {
        if (base::viewAt(condition, "/type") == conditionTypeOfTier(tier)) {
            condition["status"] = api::kFalse;
        }
    }
    for (auto& set : status["sets"]) {
        if (base::viewAt(set, "/tier") == tier) {
            set["ready"] = 0;
        }
    }
}

// Returns how many members of `set` have never served. `before` is its entry in the previous
// status.
int64_t startingMembers(const Json& set, const Json* before, bool tierServes) {
    const int64_t size = base::intAt(set, "/size").value_or(0);
    const int64_t established = before == nullptr ? 0 : establishedMembers(*before);
    // Ready members of a new set still have to elect a primary.
    if (established == 0 && !set.contains("primary") && !(tierServes && reportsReadyPod(set))) {
        return size;
    }
    return std::max<int64_t>(0,
                             size - std::max(established, base::intAt(set, "/ready").value_or(0)));
}

void recordStartingMembers(Json& status, const Json* before) {
    if (!status.contains("sets")) {
        return;
    }
    for (auto& set : status["sets"]) {
        const auto condition =
            conditionInStatus(status, conditionTypeOfTier(base::viewAt(set, "/tier")));
        const auto* earlier =
            before == nullptr ? nullptr : setNamed(*before, base::viewAt(set, "/name"));
        set.erase("starting");
        if (const int64_t count = startingMembers(set, earlier, condition.status == api::kTrue);
            count > 0) {
            set["starting"] = count;
        }
    }
}

// Whether the tier has not served before. This includes a managed server that replaces an external
// one.
bool isNewTier(const Json* before, const Json& summary, const char* tier) {
    const auto* earlier = before == nullptr ? nullptr : tierSummaryIn(*before, tier);
    return earlier == nullptr || isListedAsStarting(*before, tier) ||
           (isExternalServer(*earlier) && !isExternalServer(summary));
}

}  // namespace

void recordStartingTiers(Json& status, const Json& app) {
    const auto* before = base::at(app, "/status");
    recordStartingMembers(status, before);
    std::vector<std::string> starting;
    for (const auto& needed : kNeededTiers) {
        const auto* summary = tierSummaryIn(status, needed.name);
        if (summary == nullptr) {
            continue;
        }
        const auto tier = tierInStatus(status, *summary, needed.name);
        const bool isNew = isNewTier(before, *summary, needed.name);
        bool hasStarted = needed.startsByCondition ? tier.isTrue() : needed.serves(tier);
        // The web tier starts only after the database, because web pods can be ready hours before a
        // restored database is.
        if (needed.name == std::string_view("web") && !writesGoElsewhere(status)) {
            hasStarted = hasStarted && std::ranges::count(starting, "database") == 0;
        }
        if ((isNew && !hasStarted) || tier.condition.reason == kScaledToZero ||
            tier.condition.reason == kScalingToZero) {
            starting.emplace_back(needed.name);
        }
    }
    if (!starting.empty()) {
        status["startingTiers"] = starting;
    }
}

bool isInService(const Json& status) {
    return tierSummaryIn(status, "web") != nullptr && !isListedAsStarting(status, "web") &&
           tierSummaryIn(status, "maintenance") == nullptr && !wasStoppedByHand(status) &&
           !isInterruptedAsExpected(status);
}

std::map<std::string, bool> tiersDown(const Json& status) {
    std::map<std::string, bool> out;
    const bool inService = isInService(status);
    for (const auto& needed : kNeededTiers) {
        if (const auto* summary = tierSummaryIn(status, needed.name)) {
            out[needed.name] = inService && !isListedAsStarting(status, needed.name) &&
                               !(needed.isDatabase && writesGoElsewhere(status)) &&
                               !needed.serves(tierInStatus(status, *summary, needed.name));
        }
    }
    return out;
}

bool regionsAwaitOnlyEmptyClusters(const Json& status) {
    bool awaitsOne = false;
    for (const auto& cluster : base::arrayAt(status, "/geo/clusters")) {
        if (reportsFlag(cluster, "/inSync")) {
            continue;
        }
        const auto number = base::intAt(cluster, "/number");
        const auto& shards = base::arrayAt(status, "/sharding/shards");
        if (number == 0 || shards.empty() || std::ranges::any_of(shards, [&](const Json& shard) {
                return base::intAt(shard, "/cluster") == number;
            })) {
            return false;
        }
        awaitsOne = true;
    }
    return awaitsOne;
}

Json withCurrentPods(Json status, const std::vector<Json>& children) {
    for (const auto& needed : kNeededTiers) {
        const auto ready = readyInWorkloadsOf(needed.name, children);
        const auto* summary = tierSummaryIn(status, needed.name);
        if (!ready || summary == nullptr || !summary->is_object()) {
            continue;
        }
        if (summary->contains("ready")) {
            status[needed.name]["ready"] = *ready;
        }
        if (*ready == 0) {
            markTierWithoutPods(status, needed.name);
        }
    }
    return status;
}

}  // namespace plan
