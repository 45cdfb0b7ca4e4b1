// The fields of `spec.workers`: long-running processes of the application beside the web tier.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "api/cache.h"
#include "api/containers.h"
#include "api/fields.h"
#include "api/pod_fields.h"
#include "api/queue.h"

namespace api {

struct ScalableApp;

struct WorkerScaling {
    bool external = false;  // KEDA or an autoscaler of the user's own sets the count
    int64_t minReplicas = 0;
    int64_t maxReplicas = 10;
    int64_t messagesPerWorker = 50;   // messages that one worker processes per minute
    int64_t drainTargetSeconds = 60;  // the target time to clear a backlog
    int64_t cooldownSeconds = 60;     // the delay before a scale-down
    bool operator==(const WorkerScaling&) const = default;
};

// With neither a command nor a port, a running process counts as healthy.
struct WorkerHealth {
    std::vector<std::string> command;
    std::optional<int64_t> port;
    std::string path;  // empty: a TCP connection to the port is enough
    int64_t periodSeconds = 10;
    int64_t timeoutSeconds = 10;
    int64_t startupSeconds = 120;
    int64_t minReadySeconds = 30;
    bool operator==(const WorkerHealth&) const = default;
};

// Whether `path` is `prefix` or lies below it.
inline bool isUnderPath(const std::string& path, const std::string& prefix) {
    return (path + "/").starts_with(prefix + "/");
}

// With neither a path nor a host, the worker has only a Service.
struct WorkerHttp {
    int64_t port = 0;
    std::string path;
    std::string host;
    std::string healthPath;  // empty: a TCP connection to the port is enough
    bool operator==(const WorkerHttp&) const = default;
};

struct Worker {
    std::string name;
    std::string image;  // empty: the web tier's image
    std::vector<std::string> command;
    std::vector<std::string> args;
    std::vector<EnvVar> env;
    PodParts parts;
    std::string queue;                    // empty: the worker does not use the broker
    std::vector<std::string> redisLists;  // lists whose lengths are the backlog, without `queue`
    Resources resources;
    int64_t maxProcessingSeconds = 60;  // the time for one message, and so for a shutdown
    WorkerScaling scaling;
    std::optional<int64_t> replicas;
    bool singleton = false;
    WorkerHealth health;
    std::optional<WorkerHttp> http;
    bool withoutBindings = false;  // also withholds `spec.env` and `spec.envFrom`
    Overrides overrides;
    bool operator==(const Worker&) const = default;

    // Returns `scaling` as it is when the spec leaves it out. Job libraries keep retries and delayed
    // jobs in sorted sets, and only a running worker moves them to the lists.
    WorkerScaling defaultScaling() const { return {.minReplicas = redisLists.empty() ? 0 : 1}; }
    // Returns the fixed number of pods, or nothing if the backlog or an external autoscaler decides.
    std::optional<int64_t> fixedReplicas() const {
        bool fixed =
            replicas || singleton || (queue.empty() && redisLists.empty() && !scaling.external);
        return fixed ? std::optional(replicas.value_or(1)) : std::nullopt;
    }
    bool followsBacklog() const { return !fixedReplicas() && !scaling.external; }
    bool hasRoute() const { return http && !(http->path.empty() && http->host.empty()); }
};

void readWorker(Fields& item, Worker& out);

// Declares `workers`, after the tiers that they refer to. Records in `cache` whether it holds jobs.
void readWorkers(Fields& spec, const std::optional<Queue>& queue, std::optional<Cache>& cache,
                 std::vector<Worker>& out);

// Call this after the worker's other fields, which its rules read.
void readWorkerHttp(Fields& worker, Worker& out);

// Refuses routes that collide or that no request can reach. Call this last.
void checkWorkerRoutes(Fields& spec, const ScalableApp& app);

// Limits the length of the workers' Service names. Only a rule at the root sees the application's name.
void limitWorkerServiceNames(Fields& root);

}  // namespace api
