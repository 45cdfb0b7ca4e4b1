// `status.canary` as a struct. It is all the state that the test of a release keeps.
#pragma once

#include <chrono>
#include <cstdint>
#include <string>

#include "base/clock.h"
#include "base/json.h"
#include "plan/loadbalancer/canary_share.h"
#include "plan/release/candidate.h"

namespace plan {

// An annotation of the canary's Deployment with a user's request: "promote RELEASE", "abort
// RELEASE" or "retry RELEASE". The operator clears the request when it no longer applies.
inline constexpr const char* kCanaryRequestAnnotation = "scalableapp.dev/canary-request";

// How long a test with an unclear result may continue beyond `web.canary.seconds`.
inline constexpr std::chrono::seconds kLongestOvertime{120};

// The values of `status.canary.doubt`.
// the last draw that gave the new release visitors was bad
inline constexpr const char* kBadDraw = "BadDraw";
inline constexpr const char* kInconclusiveDraw = "Inconclusive";

struct CanaryRecord {
    std::string step = canary_step::kIdle;
    std::string release = {};
    std::string image = {};
    std::string reason = {};  // why the release was promoted, withdrawn or skipped
    std::string message = {};
    base::WallTime since = {};  // when the step began
    int64_t replicas = 0;
    int64_t interruptions = 0;  // how often all canary pods became unready during the test

    // The following fields are set once visitors are sent to the new release.
    int64_t percent = 0;
    base::WallTime startedAt = {};
    base::WallTime endsAt = {};
    base::WallTime shareUntil = {};
    VisitorCounts ofNew = {};
    VisitorCounts ofOld = {};
    base::WallTime redrawnAt = {};
    base::WallTime unansweredSince = {};  // set while the draw's outcome depends on open requests
    std::string doubt = {};  // why visitors were assigned again; empty after a good draw

    // The last two releases that were rolled out completely. A return to them is not tested.
    std::string stableRelease = {};
    std::string previousRelease = {};

    bool isWithdrawn() const;  // also true while the withdrawal is in progress
    bool hasShare() const;
    int64_t test() const;  // returns the id of the test, for CanaryShare::test
    int64_t draw() const;  // returns the id of the current draw, for CanaryShare::draw
    base::WallTime drawnAt() const;
    bool isInDoubt() const;  // whether the result is unclear, so the test continues beyond `endsAt`
    bool isParked() const;   // whether the Deployment stays without pods to store this record
};

CanaryRecord canaryRecordIn(const base::Json& summary);
base::Json toJson(const CanaryRecord& record);

// Returns a text such as "9 of 12 visitors of the new release failed, and 0 of 40 of the old one".
std::string countsText(const CanaryRecord& record);

// Whether `verb` ("promote", "abort", "retry") can change a release in this step.
bool canaryRequestApplies(const std::string& verb, const std::string& step);

}  // namespace plan
