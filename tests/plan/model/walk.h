// A walk takes a ModelCluster through a sequence of edits and checks promises.h on the way.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "plan/model/edits.h"
#include "plan/model/promises.h"

namespace model_test {

enum class Mishap {
    None,
    OperatorCrashes,
    StatusIsLost,
    BalancersFail,
    EdgesFail,
    VariableIsAdded,
    // These last until the next edit.
    PodsStartSlowly,
    MigrationIsLong,
    QuotaIsTight
};

inline constexpr int kUntilRest = -1;

struct Step {
    Edit edit;
    // A field that is wrong in this step's manifest only: the pointer to an image, or "/migration".
    std::string broken = {};
    bool crashes = false;  // The broken image can be pulled, but crashes.
    Mishap mishap = Mishap::None;
    int rounds = kUntilRest;  // Calls of ModelCluster::stepMost before the next edit.
    uint32_t seed = 1;        // Determines the order of events.
    // If set and true, a manifest that the operator has refused is taken back before this edit.
    std::function<bool(const base::Json& from, const base::Json& to)> mayUndo = {};
};

struct WalkResult {
    std::optional<Violation> violation;
    std::string story;                  // each manifest, and what happened after it
    std::vector<base::Json> manifests;  // The manifests that the operator saw.
    int64_t edits = 0;                  // One manifest may contain several edits.
    int64_t comparisons = 0;            // Comparisons with a freshly created application.
    size_t stepsTaken = 0;
};

using Distortion = std::function<void(const ModelCluster&, plan::Plan&)>;

std::vector<Step> drawWalk(const Edits& edits, uint32_t seed);

// Runs a walk. It starts with a spec of only `web.image`, and ends settled with nothing broken.
WalkResult walk(const std::vector<Step>& steps, const Distortion& distortion = {});

// Shrinks a failing walk by dropping steps and mishaps as long as `rule` is still violated.
std::vector<Step> shortestWalk(std::vector<Step> steps, const std::string& rule,
                               const Distortion& distortion = {});

}  // namespace model_test
