#include "cli/chaos/suite/derive.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "plan/database/cluster.h"
#include "plan/database/patroni.h"

namespace cli::suite {
namespace {

using base::Json;

// A killed pod may take the requests with it that it was serving.
constexpr int64_t kErrorPercent = 1;
constexpr int64_t kFailoverSeconds = 30;
// Longer than a failover may take, so that errors have to end while the fault is still in force.
constexpr int64_t kSustainedSeconds = 60;
// A primary that still answers is given more time before it is replaced.
constexpr int64_t kStalledPrimarySeconds = 40;
constexpr int64_t kReportSeconds = 30;
constexpr int64_t kSchedulingSeconds = 30;
constexpr int64_t kMaxRecoverySeconds = 3600;
// For the probe to start, and for the steady state before and after the fault.
constexpr int64_t kRunOverheadSeconds = 180;
// After a load step, a run waits up to this long for the autoscaler to scale down.
constexpr int64_t kScaleDownSeconds = 180;
constexpr int64_t kRecordsPerSecond = 20;
constexpr int64_t kLoadStepFactor = 5;
constexpr int64_t kAbortErrorPercent = 50;
// For workers whose spec does not say how fast they are.
constexpr int64_t kDefaultDrainSeconds = 300;

int64_t recoverySeconds(const Group& group) {
    return std::min(group.startupSeconds + kSchedulingSeconds, kMaxRecoverySeconds);
}

api::Durability durabilityOfGroup(const Subject& subject, const Group& group) {
    return plan::durabilityOf(plan::clusterOf(subject.app, group.cluster).spec);
}

// Synchronous commits wait for a standby, and a pair has none while one member is down.
bool blocksWrites(const Subject& subject, const Group& group) {
    return group.tier == "Database" && group.size == 2 &&
           durabilityOfGroup(subject, group) == api::Durability::Synchronous;
}

bool mayLoseWrites(const Subject& subject, const Group& group) {
    return group.tier == "Database" && group.size != 1 &&
           durabilityOfGroup(subject, group) == api::Durability::Asynchronous;
}

// How long a replicated set may be unavailable after it loses a member. `downSeconds`: how long
// the fault keeps that member from starting again.
int64_t outageSeconds(const Subject& subject, const Group& group, int64_t downSeconds) {
    if (blocksWrites(subject, group)) {
        return downSeconds + recoverySeconds(group);
    }
    return kFailoverSeconds + (group.tier == "Cache" ? subject.app.cache->failoverAfterSeconds : 0);
}

Json commonSpec(const Subject& subject, const Load& load, Json target, Json fault,
                int64_t seconds) {
    return {{"app", subject.app.name},
            {"target", std::move(target)},
            {"fault", std::move(fault)},
            {"load", {{"requestsPerSecond", load.requestsPerSecond}, {"path", load.path}}},
            // A long recovery dilutes the share of errors, so their duration is always bounded too.
            {"expectations", {{"maxErrorSeconds", kFailoverSeconds}}},
            {"safety", {{"abortAfterSeconds", kRunOverheadSeconds + seconds}}}};
}

// Lost writes are counted even where the spec allows them, because the scorecard shows the count.
void expectWrites(const Subject& subject, int64_t outage, bool lossAllowed, Json& spec) {
    if (!subject.acceptsTestWrites) {
        return;
    }
    spec["load"]["writesPerSecond"] = kRecordsPerSecond;
    spec["expectations"]["maxWriteOutageSeconds"] = outage;
    if (!lossAllowed) {
        spec["expectations"]["lostWrites"] = 0;
    }
}

void expectMessages(Json& spec) {
    spec["load"]["messagesPerSecond"] = kRecordsPerSecond;
    spec["expectations"]["queue"] = {{"lostMessages", 0}};
}

Json podKillSpec(const Subject& subject, const Load& load, const Group& group,
                 const std::string& role) {
    auto spec = commonSpec(subject, load, {{"tier", group.tier}},
                           {{"type", "PodKill"}, {"graceSeconds", 1}}, recoverySeconds(group));
    spec["safety"]["maxTargetsPercent"] = 50;  // one of two
    spec["expectations"]["redundancyRestoredSeconds"] = recoverySeconds(group);
    if (!group.hasPrimary && group.tier != "Pooler") {
        spec["expectations"]["webErrorPercent"] = kErrorPercent;
        return spec;
    }
    // How many requests fail without a server is up to the application; how long is not.
    const auto outage = outageSeconds(subject, group, 0);
    const bool killsPrimary = role == chaos::topology::kPrimary;
    spec["expectations"]["maxErrorSeconds"] = outage;
    if (group.hasPrimary) {
        spec["target"]["role"] = role;
        spec["expectations"]["failover"] = killsPrimary ? "Required" : "Forbidden";
    }
    if (group.cluster != 0) {
        spec["target"]["cluster"] = group.cluster;
    }
    if (group.tier == "Database" || group.tier == "Pooler") {
        expectWrites(subject, outage, killsPrimary && mayLoseWrites(subject, group), spec);
    } else if (group.tier == "Queue") {
        expectMessages(spec);
    }
    return spec;
}

// An experiment names a tier, so it cannot choose between the cache's two sets.
bool sharesTier(const Subject& subject, const Group& group) {
    return group.tier == "Cache" &&
           subject.app.cache->purpose == api::CachePurpose::CacheAndSession;
}

std::optional<Skip> whyNoPodKill(const Subject& subject, const Group& group) {
    if (!group.size) {
        return Skip{"NoTarget",
                    group.name + " is not in status.sets yet: wait until the application is Ready"};
    }
    if (group.size == 0) {
        return Skip{"NoTarget", group.name + " may run no pods at all: " + group.remedy};
    }
    if (group.size == 1) {
        return Skip{
            kSinglePointOfFailure,
            "the only " + group.name + " pod is a single point of failure: " + group.remedy};
    }
    if (sharesTier(subject, group) && group.name != "cache") {
        return Skip{"SharedTier",
                    "an experiment cannot choose between the cache and the sessions: cache-primary "
                    "kills the primary of either"};
    }
    return std::nullopt;
}

// The suite knows only one URL that the worker answers: that of its health check.
void aimAtWorker(const api::Worker& worker, Experiment& out) {
    out.spec["target"]["worker"] = worker.name;
    const auto http = worker.http.value_or(api::WorkerHttp());
    if (!worker.hasRoute() || http.healthPath.empty() ||
        !api::isUnderPath(http.healthPath, http.path)) {
        out.action += ", which the load does not reach directly";
        return;
    }
    out.spec["load"]["path"] = http.healthPath;
    if (!http.host.empty()) {
        out.spec["load"]["host"] = http.host;
    }
}

Experiment podKillExperiment(const Subject& subject, const Load& load, const Group& group,
                             const std::string& role) {
    const std::string kind = role.empty()                        ? "pod"
                             : role == chaos::topology::kPrimary ? "primary"
                                                                 : "replica";
    const bool either = sharesTier(subject, group) && group.name == "cache";
    Experiment out{.name = group.name + "-" + kind,
                   .action = (kind == "primary" ? "kill the " : "kill one ") + group.name +
                             (either ? " or sessions " : " ") + kind,
                   .spec = {},
                   .skip = whyNoPodKill(subject, group)};
    if (!out.skip) {
        out.spec = podKillSpec(subject, load, group, role);
        if (group.httpWorker) {
            aimAtWorker(*group.httpWorker, out);
        }
    }
    return out;
}

// A frozen pod has to meet the expectations of a killed one, except for the share of errors:
// nothing announces a hang, so the pod gets requests until it is noticed.
Experiment freezeExperiment(const Subject& subject, const Load& load, const Group& group,
                            const std::string& role, const char* part) {
    auto out = podKillExperiment(subject, load, group, role);
    out.name = group.name + "-frozen";
    out.action.replace(0, out.action.find(' '), "freeze");
    out.spec["fault"] = {
        {"type", "Freeze"}, {"part", part}, {"durationSeconds", kSustainedSeconds}};
    out.spec["safety"]["abortAfterSeconds"] =
        kRunOverheadSeconds + kSustainedSeconds + recoverySeconds(group);
    out.spec["expectations"].erase("webErrorPercent");
    return out;
}

void addDatabaseFreezes(const Subject& subject, const Load& load, const Group& group,
                        std::vector<Experiment>& out) {
    auto replay = freezeExperiment(subject, load, group, "Replica", "Replay");
    replay.name = "database-replay";
    replay.action = "freeze the WAL replay of one database replica";
    replay.spec["expectations"]["reportedWithinSeconds"] = kReportSeconds;
    out.push_back(std::move(replay));

    auto commits = freezeExperiment(subject, load, group, chaos::topology::kPrimary, "Commits");
    commits.name = "database-commits";
    commits.action = "freeze the commits of the database primary";
    if (mayLoseWrites(subject, group)) {
        commits.spec = nullptr;
        commits.skip = Skip{"Asynchronous",
                            "a stalled primary gives way only to a synchronous standby: change "
                            "database.durability"};
    } else {
        const auto outage = std::max(kStalledPrimarySeconds, outageSeconds(subject, group, 0));
        commits.spec["expectations"]["maxErrorSeconds"] = outage;
        commits.spec["expectations"]["maxWriteOutageSeconds"] = outage;
        commits.spec["expectations"]["reportedWithinSeconds"] = kReportSeconds;
    }
    out.push_back(std::move(commits));
}

// For the groups in which a part of the product, not only Kubernetes, has to route around a hang.
void addFreezes(const Subject& subject, const Load& load, std::vector<Experiment>& out) {
    for (const auto& group : subject.groups) {
        if (whyNoPodKill(subject, group)) {
            continue;  // the scorecard has that finding already
        }
        if (group.tier == "Pooler" || (group.tier == "Web" && subject.app.hasLoadBalancerTier())) {
            out.push_back(freezeExperiment(subject, load, group, "", "Server"));
        } else if (group.tier == "Cache" &&
                   subject.app.cache->failoverAfterSeconds < kFailoverSeconds) {
            out.push_back(
                freezeExperiment(subject, load, group, chaos::topology::kPrimary, "Server"));
        } else if (group.tier == "Database" && group.cluster == 0 && subject.acceptsTestWrites) {
            addDatabaseFreezes(subject, load, group, out);
        }
    }
}

// A fault of a node or a zone, which can hit any tier.
Json sustainedSpec(const Subject& subject, const Load& load, const char* type, Json target) {
    int64_t recovery = 0;
    int64_t outage = 0;
    bool lossAllowed = false;
    for (const auto& group : subject.groups) {
        recovery = std::max(recovery, recoverySeconds(group));
        if (group.hasPrimary) {
            outage = std::max(outage, outageSeconds(subject, group, kSustainedSeconds));
            lossAllowed = lossAllowed || mayLoseWrites(subject, group);
        }
    }
    auto spec = commonSpec(subject, load, std::move(target),
                           {{"type", type}, {"durationSeconds", kSustainedSeconds}},
                           kSustainedSeconds + recovery);
    // The number of pods there is not known in advance. The controller still refuses a fault that
    // leaves a tier below its minimum.
    spec["safety"]["maxTargets"] = 1000;
    spec["safety"]["maxTargetsPercent"] = 67;
    spec["expectations"]["redundancyRestoredSeconds"] = recovery;
    if (outage == 0) {
        spec["expectations"]["webErrorPercent"] = kErrorPercent;
        // Only without servers: during a failover, every request may fail for a few seconds.
        spec["safety"]["abortErrorPercent"] = kAbortErrorPercent;
        return spec;
    }
    spec["expectations"]["maxErrorSeconds"] = outage;
    expectWrites(subject, outage, lossAllowed, spec);
    if (subject.app.queue) {
        expectMessages(spec);
    }
    return spec;
}

// "web, database"; empty if every group is redundant.
std::string groupsWithSinglePod(const Subject& subject) {
    std::string names;
    for (const auto& group : subject.groups) {
        if (group.size == 1) {
            names += (names.empty() ? "" : ", ") + group.name;
        }
    }
    return names;
}

Skip mayHitSinglePod(const std::string& groups) {
    return {kSinglePointOfFailure,
            "the fault could hit a single point of failure (" + groups +
                "), and no zone is known to be free of one: run a second pod of each"};
}

Experiment nodeExperiment(const Subject& subject, const Load& load) {
    Experiment out{.name = "node", .action = "drain a node that runs a web pod", .spec = {}};
    Json target{{"tier", "Web"}};
    // The controller picks the node at random, and only a zone can narrow its choice.
    if (const auto single = groupsWithSinglePod(subject); !single.empty()) {
        const auto zones = zonesWithoutSinglePods(subject);
        if (zones.empty()) {
            out.skip = mayHitSinglePod(single);
            return out;
        }
        target["zone"] = zones.front();
        out.action += " in zone " + zones.front();
    }
    out.spec = sustainedSpec(subject, load, "NodeDrain", std::move(target));
    return out;
}

Experiment zoneExperiment(const Subject& subject, const Load& load) {
    Experiment out{.name = "zone", .action = "take down a zone", .spec = {}};
    if (api::activeZones(subject.app.zones) < 2) {
        out.skip =
            Skip{"NoZones",
                 "spec.zones has fewer than two zones with a weight above 0: list two or more"};
        return out;
    }
    const auto single = groupsWithSinglePod(subject);
    const auto safe = zonesWithoutSinglePods(subject);
    for (const auto& zone : subject.app.zones) {
        if (zone.weight > 0 && (single.empty() || std::ranges::binary_search(safe, zone.name))) {
            out.action = "take down zone " + zone.name;
            out.spec = sustainedSpec(subject, load, "ZoneOutage", {{"zone", zone.name}});
            return out;
        }
    }
    out.skip = mayHitSinglePod(single);
    return out;
}

// A scale-up is reported but not required: the spec does not say how much CPU a request takes.
Experiment loadStepExperiment(const Subject& subject, const Load& load) {
    const auto peak = kLoadStepFactor * load.requestsPerSecond;
    auto spec = commonSpec(subject, load, {{"tier", "Web"}},
                           {{"type", "LoadStep"},
                            {"requestsPerSecond", peak - load.requestsPerSecond},
                            {"durationSeconds", kSustainedSeconds}},
                           kSustainedSeconds + kScaleDownSeconds);
    spec["expectations"]["webErrorPercent"] = kErrorPercent;
    spec["safety"]["abortErrorPercent"] = kAbortErrorPercent;
    return {.name = "load-step",
            .action = "raise the load from " + std::to_string(load.requestsPerSecond) + " to " +
                      std::to_string(peak) + " requests a second",
            .spec = std::move(spec)};
}

// Requests may fail during a surge. What counts is that errors end with it.
Experiment surgeExperiment(const Subject& subject, const Load& load) {
    constexpr int64_t kSurgeSeconds = 20;
    constexpr int64_t kErrorsAfterSeconds = 5;
    constexpr int64_t kWatchedSeconds = 30;
    auto spec =
        commonSpec(subject, load, {{"tier", "Web"}},
                   {{"type", "LoadStep"},
                    {"requestsPerSecond", load.surgeRequestsPerSecond - load.requestsPerSecond},
                    {"durationSeconds", kSurgeSeconds}},
                   kSurgeSeconds + kScaleDownSeconds);
    spec["steadyState"]["holdSeconds"] = kWatchedSeconds;
    spec["expectations"]["maxErrorSeconds"] = kSurgeSeconds + kErrorsAfterSeconds;
    return {.name = "surge",
            .action = "send " + std::to_string(load.surgeRequestsPerSecond) +
                      " requests a second for " + std::to_string(kSurgeSeconds) + " s",
            .spec = std::move(spec)};
}

std::vector<std::string> queuesWithWorkers(const Subject& subject) {
    std::vector<std::string> names;
    for (const auto& worker : subject.app.workers) {
        if (!worker.queue.empty() && std::ranges::find(names, worker.queue) == names.end()) {
            names.push_back(worker.queue);
        }
    }
    return names;
}

std::string commaSeparated(const std::vector<std::string>& names) {
    std::string out;
    for (const auto& name : names) {
        out += (out.empty() ? "" : ", ") + name;
    }
    return out;
}

// What `scaling` promises for that many messages, plus the time to start the workers.
int64_t drainSeconds(const Subject& subject, const std::string& queue, int64_t messages) {
    for (const auto& worker : subject.app.workers) {
        if (worker.queue == queue && worker.followsBacklog()) {
            const auto& scaling = worker.scaling;
            const auto perRound =
                std::max<int64_t>(1, scaling.maxReplicas * scaling.messagesPerWorker);
            const auto rounds = (messages + perRound - 1) / perRound;
            return std::min(rounds * scaling.drainTargetSeconds + worker.health.startupSeconds +
                                kSchedulingSeconds,
                            kMaxRecoverySeconds);
        }
    }
    return kDefaultDrainSeconds;
}

// Precondition: `queues` is not empty.
Experiment queueBurstExperiment(const Subject& subject, const Load& load,
                                const std::vector<std::string>& queues) {
    Experiment out{.name = "queue-burst",
                   .action = "publish " + std::to_string(load.burstMessages) + " messages at once",
                   .spec = {}};
    if (load.burstBody.empty()) {
        out.skip = Skip{"NoBurstBody",
                        "the application's workers would process the messages: pass --burst-body "
                        "with a message that is safe to process many times"};
        return out;
    }
    if (load.burstQueue.empty() && queues.size() > 1) {
        out.skip =
            Skip{"NoBurstQueue", "several queues have workers: pass --burst-queue with one of " +
                                     commaSeparated(queues)};
        return out;
    }
    const auto& queue = load.burstQueue.empty() ? queues.front() : load.burstQueue;
    const auto seconds = drainSeconds(subject, queue, load.burstMessages);
    const Json burst{{"queue", queue}, {"messages", load.burstMessages}, {"body", load.burstBody}};
    out.action += " to queue " + queue;
    out.spec = commonSpec(subject, load, {{"tier", "Web"}},
                          {{"type", "QueueBurst"}, {"burst", burst}, {"durationSeconds", seconds}},
                          seconds);
    out.spec["expectations"]["backlogClearedSeconds"] = seconds;
    out.spec["expectations"]["webErrorPercent"] = kErrorPercent;
    return out;
}

}  // namespace

std::vector<Experiment> derive(const Subject& subject, const Load& load) {
    std::vector<Experiment> out;
    std::string previousTier;
    for (const auto& group : subject.groups) {
        // One pod for each tier, not for each set. A set of one has no replica to kill.
        if ((group.tier != previousTier || group.httpWorker) &&
            !(group.hasPrimary && group.size == 1)) {
            out.push_back(
                podKillExperiment(subject, load, group, group.hasPrimary ? "Replica" : ""));
        }
        previousTier = group.tier;
    }
    for (const auto& group : subject.groups) {
        if (group.hasPrimary) {
            out.push_back(podKillExperiment(subject, load, group, chaos::topology::kPrimary));
        }
    }
    out.push_back(nodeExperiment(subject, load));
    out.push_back(zoneExperiment(subject, load));
    if (subject.app.web.autoscaling) {
        out.push_back(loadStepExperiment(subject, load));
    }
    if (const auto queues = queuesWithWorkers(subject); !queues.empty()) {
        out.push_back(queueBurstExperiment(subject, load, queues));
    }
    addFreezes(subject, load, out);
    if (load.surgeRequestsPerSecond > 0) {
        out.push_back(surgeExperiment(subject, load));
    }
    for (size_t position = 0; position < out.size(); ++position) {
        out[position].position = position;
    }
    return out;
}

base::Status checkBurst(const Subject& subject, const Load& load) {
    if (load.burstBody.empty()) {
        return {};
    }
    if (load.burstBody.size() > api::kMaxBurstBodyLength) {
        return base::fail("--burst-body has " + std::to_string(load.burstBody.size()) +
                          " bytes: use at most " + std::to_string(api::kMaxBurstBodyLength));
    }
    const auto queues = queuesWithWorkers(subject);
    if (queues.empty()) {
        return base::fail(
            "--burst-body: no worker of this application consumes a queue: leave it out");
    }
    if (!load.burstQueue.empty() && std::ranges::find(queues, load.burstQueue) == queues.end()) {
        return base::fail("--burst-queue \"" + base::oneLine(load.burstQueue) +
                          "\" is not a queue with workers: choose from " + commaSeparated(queues));
    }
    return {};
}

base::Result<std::vector<Experiment>> selectExperiments(std::vector<Experiment> all,
                                                        const std::vector<std::string>& names) {
    for (const auto& name : names) {
        if (std::ranges::find(all, name, &Experiment::name) != all.end()) {
            continue;
        }
        std::string known;
        for (const auto& experiment : all) {
            known += (known.empty() ? "" : ", ") + experiment.name;
        }
        return base::fail("this application has no experiment \"" + base::oneLine(name) +
                          "\": choose from " + known);
    }
    std::erase_if(all, [&](const Experiment& experiment) {
        return !names.empty() && std::ranges::find(names, experiment.name) == names.end();
    });
    return all;
}

}  // namespace cli::suite
