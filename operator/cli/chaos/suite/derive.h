// The experiments that an application's tiers call for, with the expectations that its spec implies.
//
//   auto all = suite::derive(subject, {});
//   auto some = suite::selectExperiments(all, {"web-pod", "zone"});   // error: an unknown name
//
// Whether an experiment is skipped, and which zone it targets, depends on the status and on where
// the pods run, so derive it again just before it starts.
// Thread safety: plain values, pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/json.h"
#include "base/result.h"
#include "cli/chaos/suite/subject.h"

namespace cli::suite {

inline constexpr const char* kSinglePointOfFailure = "SinglePointOfFailure";

// A run needs 50 requests in its first ten seconds, and a load step adds at most 10,000 a second.
inline constexpr int64_t kMinRate = 10;
inline constexpr int64_t kMaxRate = 2500;
// The memory of a probe holds the requests of this rate while none is answered.
inline constexpr int64_t kMaxSurgeRate = 9000;

struct Load {
    std::string path = "/";
    int64_t requestsPerSecond = 50;
    // The application's workers process a burst, so there is none without a body from the user.
    std::string burstBody = {};
    std::string burstQueue = {};  // empty: the only queue that has workers
    int64_t burstMessages = 100;
    int64_t surgeRequestsPerSecond = 0;  // 0: no surge, because it fails real visitors' requests
    base::Json fields = base::Json::object();  // further ones of every experiment's `load`
    int64_t rampRequestsPerSecond = 0;         // 0: no ramp, for the same reason as the surge
    bool failOnFindings = false;
};

struct Skip {
    std::string reason;  // CamelCase
    std::string message;
};

struct Experiment {
    std::string name;    // "web-pod"
    std::string action;  // "kill one web pod"
    base::Json spec;     // of a ChaosExperiment; null if it is skipped
    std::optional<Skip> skip = {};
    size_t position = 0;           // in the whole suite, also after a selection
    std::string ifUnreached = {};  // advice for a run whose requests may not have met the fault
    bool skipIfMissed = false;     // TargetMissed only means that the load has no use for it
    bool onlyByName = false;       // it can lose data, so the whole suite leaves it out
};

// Pods first, then primaries, a node, a zone, the load step, the queue burst, the freezes, the
// surge, the dependencies, and those that look for weaknesses of the program. The position decides a schedule's hour, so new ones come last.
std::vector<Experiment> derive(const Subject& subject, const Load& load);

// Fails if the burst options do not fit the application.
base::Status checkBurst(const Subject& subject, const Load& load);

// Returns the experiments that `names` lists, in the suite's order. Without names, it returns all
// except those with `onlyByName`.
base::Result<std::vector<Experiment>> selectExperiments(std::vector<Experiment> all,
                                                        const std::vector<std::string>& names);

}  // namespace cli::suite
