// Derives chaos experiments from an application's tiers, with the expectations that its spec
// implies. Whether an experiment is skipped, and which zone it targets, depends on the status and
// on where the pods run, so derive it again just before it starts.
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

// The range of the request rate. A run needs 50 requests in its first ten seconds, and a load step
// adds at most 10,000 a second.
inline constexpr int64_t kMinRate = 10;
inline constexpr int64_t kMaxRate = 2500;
// The highest surge rate whose requests fit in a probe's memory while none is answered.
inline constexpr int64_t kMaxSurgeRate = 9000;

struct Load {
    std::string path = "/";
    int64_t requestsPerSecond = 50;
    // The message body for the queue burst. Real workers process it, so empty skips the experiment.
    std::string burstBody = {};
    std::string burstQueue = {};  // if empty, the only queue that has workers is used
    int64_t burstMessages = 100;
    int64_t surgeRequestsPerSecond = 0;        // 0 turns the surge off, as it fails real requests
    base::Json fields = base::Json::object();  // extra fields for every experiment's `load`
    int64_t rampRequestsPerSecond = 0;         // 0 turns the ramp off, as it fails real requests
    bool failOnFindings = false;
};

struct Skip {
    std::string reason;  // a CamelCase reason, such as "NoTarget"
    std::string message;
};

struct Experiment {
    std::string name;    // for example "web-pod"
    std::string action;  // for example "kill one web pod"
    base::Json spec;     // the ChaosExperiment's spec; null if the experiment is skipped
    std::optional<Skip> skip = {};
    size_t position = 0;           // the index in the full suite, which a selection does not change
    std::string ifUnreached = {};  // advice for a run whose requests may not have met the fault
    bool skipIfMissed = false;     // the reason TargetMissed counts as a skip
    bool onlyByName = false;       // the experiment can lose data, so it runs only if named
};

// Returns the experiments in order: pods, primaries, a node, a zone, the load step, the queue
// burst, freezes, the surge, dependencies, and weaknesses of the program. An experiment's position
// decides the hour of its schedule, so add new experiments at the end.
std::vector<Experiment> derive(const Subject& subject, const Load& load);

// Fails if the burst options do not fit the application.
base::Status checkBurst(const Subject& subject, const Load& load);

// Returns the experiments that `names` lists, in the suite's order, and fails for an unknown name.
// Without names, it returns all except those with `onlyByName`.
base::Result<std::vector<Experiment>> selectExperiments(std::vector<Experiment> all,
                                                        const std::vector<std::string>& names);

}  // namespace cli::suite
