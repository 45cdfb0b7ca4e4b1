// ChaosExperiment and ChaosRun as typed values: what is asked of a chaos run.
//
//   auto spec = api::parseChaosSpec(object);     // the whole object, as the API server gave it
//   if (!spec) { ... spec.error().message names the field }
//   spec->fault.type;                                  // "PodKill"
//
// The definitions are made from the same code, so that an object that was stored before a field
// existed means the same. Bounds are the API server's business; here only what would make no sense
// at all is refused.
// Thread safety: plain values, pure functions.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "api/chaos_journey.h"
#include "api/pod_fields.h"
#include "base/json_fwd.h"
#include "base/result.h"

namespace api {

// What a fault can aim at (chaos/registry.cpp says how).
inline constexpr std::array kChaosTiers{"Web",   "LoadBalancer", "CDN",    "Database", "Cache",
                                        "Queue", "Workers",      "Pooler", "Bucket"};

// Ended runs of earlier generations of an experiment.
inline constexpr int64_t kDefaultRunsHistory = 20;

struct ChaosTarget {
    std::string tier = "Web";
    std::string role;  // empty: any
    std::string zone;  // empty: any
    int64_t count = 1;
    std::optional<int64_t> cluster = {};  // of a sharded database; empty: 0
    std::string worker = {};              // empty: any
    bool operator==(const ChaosTarget&) const = default;
};

struct ChaosRamp {
    int64_t stepRequestsPerSecond = 1;  // what each step adds to the previous one
    int64_t steps = 10;
    int64_t stepSeconds = 20;
    int64_t maxP99Milliseconds = 500;
    int64_t maxErrorPercent = 1;
    bool operator==(const ChaosRamp&) const = default;
};

inline constexpr int64_t kMaxBurstMessages = 50000;
inline constexpr size_t kMaxBurstBodyLength = 4096;

struct ChaosBurst {
    std::string queue = {};  // a name in the application's `queue.queues`
    int64_t messages = 100;
    std::string body = {};
    std::optional<std::string> contentType = {};
    bool operator==(const ChaosBurst&) const = default;
};

inline constexpr int64_t kDefaultDelayMilliseconds = 200;

struct ChaosDependency {
    std::string name = {};  // empty: `host` is set
    std::string host = {};
    std::optional<int64_t> port = {};  // empty: 443
    std::string effect = {};
    std::optional<int64_t> delayMilliseconds = {};
    bool operator==(const ChaosDependency&) const = default;
};

struct ChaosFault {
    std::string type = "PodKill";
    std::optional<int64_t> graceSeconds;       // empty: the fault's own default
    std::optional<int64_t> durationSeconds;    // of a fault that lasts; empty: 60
    std::string method;                        // ZoneOutage: "" or Composite, Power
    std::optional<int64_t> requestsPerSecond;  // LoadStep: what is added
    std::optional<ChaosRamp> ramp = {};        // LoadRamp
    std::optional<ChaosBurst> burst = {};      // QueueBurst
    std::string part = {};                     // Freeze: "" or Server, Commits, Replication, Replay
    std::optional<int64_t> percent = {};       // Freeze: of each second; empty: 100
    std::optional<ChaosDependency> dependency = {};
    bool oneAtATime = false;  // PodKill
    bool operator==(const ChaosFault&) const = default;

    int64_t lasts() const {
        return ramp ? ramp->steps * ramp->stepSeconds : durationSeconds.value_or(60);
    }
};

struct ChaosSteadyState {
    int64_t webErrorPercent = 0;
    bool minimumReady = true;
    int64_t holdSeconds = 10;
    bool operator==(const ChaosSteadyState&) const = default;
};

// The parts of the probe's requests beyond their URL and plain headers, and what counts as success.
struct ChaosRequest {
    std::string method = {};  // empty: GET
    std::optional<std::string> body = {};
    std::optional<int64_t> expectStatus = {};  // empty: any below 400
    std::optional<std::string> expectBody = {};
    std::string secretName = {};
    std::map<std::string, std::string> secretKeys = {};  // by header name
    bool operator==(const ChaosRequest&) const = default;
};

struct ChaosLoad {
    int64_t requestsPerSecond = 50;
    std::string path = "/";
    std::optional<std::string> host;  // empty: that of the application's health check
    std::map<std::string, std::string> headers;
    std::optional<int64_t> writesPerSecond;    // of a ledger in the database; empty: there is none
    std::optional<int64_t> messagesPerSecond;  // the same through the queue
    std::optional<int64_t> cpuMillicores;      // the CPU request of each pod of the run
    ChaosRequest request = {};
    std::vector<ChaosJourney> journeys = {};       // without the closing check
    std::vector<ChaosJourney> closingChecks = {};  // checkJourneys allows one
    Overrides overrides = {};  // only labels, annotations, nodeSelector and tolerations
    bool operator==(const ChaosLoad&) const = default;
};

struct ChaosAutoscaling {
    std::string scaling = "Ignore";  // Required | Forbidden | Ignore
    std::optional<int64_t> reactWithinSeconds;
    std::optional<int64_t> settleWithinSeconds;
    bool operator==(const ChaosAutoscaling&) const = default;

    bool asks() const { return scaling != "Ignore" || reactWithinSeconds || settleWithinSeconds; }
};

struct ChaosQueue {
    std::optional<int64_t> lostMessages;   // confirmed, and never delivered
    std::optional<int64_t> maxDuplicates;  // delivered once more
    bool operator==(const ChaosQueue&) const = default;

    bool asks() const { return lostMessages || maxDuplicates; }
};

struct ChaosJourneyExpectation {
    std::string name;
    std::optional<int64_t> errorPercent;
    std::optional<int64_t> maxErrorSeconds;
    bool operator==(const ChaosJourneyExpectation&) const = default;
};

struct ChaosExpectations {
    std::optional<int64_t> webErrorPercent;
    std::optional<int64_t> maxErrorSeconds;
    std::optional<int64_t> peakErrorPercent;
    std::optional<int64_t> maxReadOutageSeconds;
    std::optional<int64_t> redundancyRestoredSeconds;
    std::string failover = "Ignore";  // Required | Forbidden | Ignore
    std::optional<int64_t> maxWriteOutageSeconds;
    std::optional<int64_t> lostWrites;  // acknowledged, and not there at the end
    ChaosAutoscaling autoscaling;
    ChaosQueue queue;
    std::optional<int64_t> minRequestsPerSecond = {};   // LoadRamp
    std::optional<int64_t> backlogClearedSeconds = {};  // QueueBurst
    std::optional<int64_t> maxP99Milliseconds = {};
    std::optional<int64_t> reportedWithinSeconds = {};
    std::vector<ChaosJourneyExpectation> journeys = {};
    bool noFindings = false;
    bool operator==(const ChaosExpectations&) const = default;
};

struct ChaosSafety {
    bool dryRun = false;
    int64_t maxTargets = 1;
    int64_t maxTargetsPercent = 34;
    bool expectOutage = false;
    bool allowSharedNodes = false;
    int64_t abortAfterSeconds = 300;
    std::optional<int64_t> abortErrorPercent;  // of the last seconds: the fault is taken back
    bool replaceBrokenPods = false;
    bool operator==(const ChaosSafety&) const = default;
};

struct ChaosExperimentSpec {
    std::string app;
    int64_t runs = 1;      // of this generation, one after the other
    bool control = false;  // one more run before them, with the load and without the fault
    ChaosTarget target;
    ChaosFault fault;
    ChaosSteadyState steadyState;
    ChaosLoad load;
    ChaosExpectations expectations;
    ChaosSafety safety;
    bool operator==(const ChaosExperimentSpec&) const = default;
};

// The `spec` of a ChaosExperiment or of a ChaosRun, which carries the same fields as an immutable
// copy.
base::Result<ChaosExperimentSpec> parseChaosSpec(const base::Json& object);
// The fields that both have, and the template in a ChaosSchedule.
void readChaosSpec(Fields& spec, ChaosExperimentSpec& out);

// The schemas of the whole resources, but for what the chaos process alone writes.
base::Json describeChaosExperiment(Problem& problem);
base::Json describeChaosRun(Problem& problem);

}  // namespace api
