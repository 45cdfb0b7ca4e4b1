// What a run knows about the whole application, beside its target: what happened to its pods, whether
// it works again, what the run did about harm that lasted, and which weaknesses that shows.
// Thread safety: plain values.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/clock.h"

namespace chaos::run {

// A weakness of the application (findings/findings.h).
struct Finding {
    std::string reason;    // CamelCase
    std::string evidence;  // one sentence, with what was measured
    std::string remedy;
    std::string link;  // into the manual: "docs/findings.md#cpulimit"
    bool operator==(const Finding&) const = default;
};

// A web pod, a worker or a twin to which something happened after the fault began.
struct PodChange {
    std::string name = {};
    std::string uid = {};
    std::string worker = {};                       // empty: a web pod or a twin
    std::optional<base::WallTime> readyAt = {};    // of a pod that is newer than the fault
    std::optional<base::WallTime> unreadyAt = {};  // of an older one, while its container ran
    std::optional<base::WallTime> exitedAt = {};   // the first exit that was seen
    std::optional<int64_t> exitCode = {};
    std::optional<base::WallTime> deletedAt = {};
    std::optional<base::WallTime> goneAt = {};
    bool operator==(const PodChange&) const = default;
};
inline constexpr size_t kMaxPodChanges = 64;

// The jobs that wait for one worker, as the application's status reports them during a run.
struct Backlog {
    std::string worker = {};
    int64_t jobs = 0;
    base::WallTime shrankAt = {};  // or was empty
    int64_t lowest = 0;            // since then
    std::optional<base::WallTime> grewAt = {};
    bool hasShrunk = false;
    bool grewBeforeFault = false;  // so that its growth says nothing about the fault
    bool operator==(const Backlog&) const = default;
};

enum class HarmKind { Requests, Writes, Messages, WebPods, Workers, WorkerPods };

// Something that worked before the fault, and does not work now.
struct Harm {
    HarmKind kind = HarmKind::Requests;
    std::string worker = {};   // of Workers and WorkerPods; empty: not known which
    std::string message = {};  // "250 of the last 250 requests failed"
    bool isOfWorkers() const { return kind == HarmKind::Workers || kind == HarmKind::WorkerPods; }
    bool operator==(const Harm&) const = default;
};

enum class RepairOutcome { Running, Helped, DidNotHelp, Unfinished };

// The replacement of the web pods, or of a worker's pods (spec.safety.replaceBrokenPods).
struct Repair {
    Harm harm = {};  // the first that called for it
    base::WallTime startedAt = {};
    int64_t replaced = 0;
    std::string podUid = {};                        // of the last pod that it deleted
    std::optional<base::WallTime> finishedAt = {};  // the last replacement became ready
    RepairOutcome outcome = RepairOutcome::Running;
    bool operator==(const Repair&) const = default;

    bool isOfWorkers() const { return harm.isOfWorkers(); }
};

// A number that the closing check reads, against the journeys that should have raised it.
struct ClosingCount {
    std::string step = {};
    std::string journey = {};
    int64_t counted = 0;    // by how much it has risen since the run began
    int64_t succeeded = 0;  // journeys
    int64_t begun = 0;      // the application may have stored the work of failed journeys too
    bool operator==(const ClosingCount&) const = default;
};

enum class ClosingOutcome { Running, Passed, Failed, Unknown };

struct Closing {
    base::WallTime startedAt = {};
    ClosingOutcome outcome = ClosingOutcome::Running;
    std::string failedStep = {};  // in the last attempt
    std::vector<ClosingCount> counts = {};
    std::optional<base::WallTime> changedAt = {};  // the counts have been the same since
    std::optional<base::WallTime> endedAt = {};
    bool operator==(const Closing&) const = default;
};

struct Recovery {
    // The fault is over and the servers are back, so the application has to work again.
    std::optional<base::WallTime> since = {};
    std::vector<Harm> harm = {};                    // at the end of the observation
    std::optional<base::WallTime> measuredAt = {};  // what follows changes no measurement
    std::string unproved = {};                      // Fault::unproved, as of then
    std::vector<Repair> repairs = {};
    std::optional<Closing> closing = {};
    bool harmRemains = false;  // the run has left the application broken
    bool operator==(const Recovery&) const = default;
};

}  // namespace chaos::run
