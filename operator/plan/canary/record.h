// `status.canary` as a value. It is all that the test of a release remembers.
//
//   CanaryRecord before = plan::canaryRecordIn(app.remembered.canary);
//
// Thread safety: plain values and pure functions.
#pragma once

#include <chrono>
#include <cstdint>
#include <string>

#include "base/clock.h"
#include "base/json.h"
#include "plan/loadbalancer/canary_share.h"
#include "plan/release/candidate.h"

namespace plan {

// On the canary's Deployment: "promote RELEASE", "abort RELEASE" or "retry RELEASE". The operator
// empties it when it no longer applies.
inline constexpr const char* kCanaryRequestAnnotation = "scalableapp.dev/canary-request";

// How long a test that is in doubt may go on beyond `web.canary.seconds`.
inline constexpr std::chrono::seconds kLongestOvertime{120};

// The values of `status.canary.doubt`.
inline constexpr const char* kBadDraw = "BadDraw";  // the last that gave the release visitors
inline constexpr const char* kInconclusiveDraw = "Inconclusive";

struct CanaryRecord {
    std::string step = canary_step::kIdle;
    std::string release = {};
    std::string image = {};
    std::string reason = {};  // of the decision
    std::string message = {};
    base::WallTime since = {};  // of the step
    int64_t replicas = 0;
    int64_t interruptions = 0;  // how often all canary pods became unready during the test

    // Set when visitors begin to get the release.
    int64_t percent = 0;
    base::WallTime startedAt = {};
    base::WallTime endsAt = {};
    base::WallTime shareUntil = {};
    VisitorCounts ofNew = {};
    VisitorCounts ofOld = {};
    base::WallTime redrawnAt = {};
    base::WallTime unansweredSince = {};  // while the draw's outcome depends on open requests
    std::string doubt = {};               // why the lots were drawn again; empty after a good draw

    // The last two releases that were rolled out completely. A return to them is not tested.
    std::string stableRelease = {};
    std::string previousRelease = {};

    bool isWithdrawn() const;  // or about to be
    bool hasShare() const;
    int64_t test() const;  // CanaryShare::test
    int64_t draw() const;  // CanaryShare::draw
    base::WallTime drawnAt() const;
    bool isInDoubt() const;  // the test goes on beyond `endsAt`
    bool isParked() const;   // the Deployment stays without pods, and carries this record
};

CanaryRecord canaryRecordIn(const base::Json& summary);
base::Json toJson(const CanaryRecord& record);

// "9 of 12 visitors of the new release failed, and 0 of 40 of the old one"
std::string countsText(const CanaryRecord& record);

// Whether `verb` ("promote", "abort", "retry") can change a release in this step.
bool canaryRequestApplies(const std::string& verb, const std::string& step);

}  // namespace plan
