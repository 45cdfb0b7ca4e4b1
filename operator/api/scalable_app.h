// A ScalableApp as a typed value, with every default filled in. crds/scalableapps.yaml is generated
// from the same code, so the offline check and the API server agree (tests/api/cases tests both). The
// operator ignores unknown fields, because a newer CRD may add them to an object as defaults.
#pragma once

#include <algorithm>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "api/autoscaling.h"
#include "api/cache.h"
#include "api/canary.h"
#include "api/cdn.h"
#include "api/condition.h"
#include "api/containers.h"
#include "api/copy.h"
#include "api/database.h"
#include "api/geo.h"
#include "api/maintenance.h"
#include "api/monitoring.h"
#include "api/platform.h"
#include "api/pod_fields.h"
#include "api/queue.h"
#include "api/status/app.h"
#include "api/tasks.h"
#include "api/traffic.h"
#include "api/uploads.h"
#include "api/workers.h"
#include "base/json.h"
#include "base/result.h"

namespace api {

inline constexpr const char* kApiVersion = "scalableapp.dev/v1alpha1";
inline constexpr const char* kKind = "ScalableApp";

// The number of web pods without autoscaling. The schema cannot show such a conditional default.
inline constexpr int64_t kDefaultWebReplicas = 2;

struct Health {
    std::string path = "/healthz";
    std::string livenessPath;     // empty: `path`
    std::optional<int64_t> port;  // empty: `web.port`
    int64_t startupSeconds = 60;
    std::vector<NameValue> headers;
    bool operator==(const Health&) const = default;
};

struct Web {
    std::string image;
    std::vector<std::string> command;
    std::vector<std::string> args;
    int64_t port = 8080;
    std::vector<Port> ports;  // the ports besides `port`
    std::vector<EnvVar> env;
    PodParts parts;
    Resources resources;
    std::optional<int64_t> replicas;  // never together with autoscaling
    std::optional<Autoscaling> autoscaling;
    std::optional<Canary> canary;
    bool recreates = false;  // `rollout: Recreate`
    Health health;
    int64_t drainSeconds = 5;
    std::optional<int64_t> warmUpSeconds;
    bool restartOnConfigChange = true;
    Overrides overrides;
    bool operator==(const Web&) const = default;

    // These return the minimum and the maximum number of pods that the spec allows.
    int64_t leastReplicas() const {
        return autoscaling ? autoscaling->minReplicas : replicas.value_or(kDefaultWebReplicas);
    }
    int64_t mostReplicas() const {
        return autoscaling ? autoscaling->maxReplicas : leastReplicas();
    }
};

// The user's labels and annotations for every object of the application.
struct CommonMetadata {
    std::vector<NameValue> labels;
    std::vector<NameValue> annotations;
};

enum class Management { Manage, Observe };
enum class DeletionPolicy { Retain, Delete };

struct ScalableApp {
    // Defined in the source, because every file that copies an application would compile them again.
    ScalableApp();
    ScalableApp(const ScalableApp& other);
    ScalableApp(ScalableApp&& other) noexcept;
    ScalableApp& operator=(const ScalableApp& other);
    ScalableApp& operator=(ScalableApp&& other) noexcept;
    ~ScalableApp();

    std::string namespace_ = "default";
    std::string name;
    std::string uid;
    int64_t generation = 0;
    std::string createdAt;  // empty for a manifest that is not stored yet

    Management management = Management::Manage;
    DeletionPolicy deletionPolicy = DeletionPolicy::Retain;  // applies to data volumes
    int64_t progressDeadlineSeconds = 600;
    CommonMetadata commonMetadata;
    std::vector<Zone> zones;  // empty: a best-effort spread over the cluster's zones
    // The next six fields apply to every process of the application: web, workers, migration and jobs.
    std::vector<EnvVar> env;
    std::vector<EnvSource> envFrom;
    std::optional<int64_t> runAsUser;
    std::optional<int64_t> fsGroup;
    bool allowRoot = false;
    bool libpqTimeouts = false;
    Web web;
    LoadBalancer loadBalancer;
    Resilience resilience;
    std::optional<Cdn> cdn;
    std::optional<Geo> geo;
    std::optional<Database> database;
    // `database.external`; `database` is then empty.
    std::optional<ExternalDatabase> externalDatabase;
    std::optional<Cache> cache;
    std::optional<Queue> queue;
    std::optional<Uploads> bucket;
    std::vector<Worker> workers;
    std::optional<Migration> migration;
    std::vector<Job> jobs;
    Maintenance maintenance;
    Monitoring monitoring;
    std::optional<Copy> copy;

    // Not part of the spec. The operator sets the platform, and other programs read it from the status.
    Platform platform;

    bool scalesByRequests() const {
        return web.autoscaling && web.autoscaling->targetConcurrentRequests;
    }

    bool routesToWorkers() const {
        return std::ranges::any_of(workers, [](const Worker& worker) { return worker.hasRoute(); });
    }

    // Whether the application has HAProxy pods in front of the web tier.
    bool hasLoadBalancerTier() const {
        return loadBalancer.algorithm.has_value() || resilience.any() || web.canary.has_value() ||
               maintenance.enabled || scalesByRequests() || routesToWorkers();
    }

    // The JSON that the fields above were parsed from. Null if they were not parsed.
    std::shared_ptr<const base::Json> rawSpec;

    // Set by plan::Releases while a migration or a canary holds the spec's release. The pointers are
    // valid for that plan.
    struct Hold {
        const ScalableApp* serving = nullptr;
        const ScalableApp* candidate = nullptr;
        const ScalableApp* bound = nullptr;
        bool unrecorded = false;   // pods exist, but their settings are unknown
        bool staysAtZero = false;  // no web pod may start before the migration has ended
        std::optional<RecreateStep> recreateStep;  // stays set after the hold has ended
        bool awaitsStop = false;                   // nothing of the spec's release may run yet
    };
    Hold hold;

    // These return the application with the serving release's programs, and with the spec's programs.
    const ScalableApp& serving() const { return hold.serving != nullptr ? *hold.serving : *this; }
    const ScalableApp& candidate() const {
        return hold.candidate != nullptr ? *hold.candidate : *this;
    }
    // Returns the application with only the data tiers that its programs are bound to.
    const ScalableApp& bound() const { return hold.bound != nullptr ? *hold.bound : *this; }

    // The status as it was last written.
    AppStatus status;

    // Sets `status` except for its conditions, and the defaults that depend on the status.
    void remember(const base::Json& written);
};

enum class UnknownFields { Refuse, Ignore };

// Parses a whole resource. An error has one line for each problem: "<path>: <what is wrong>: <remedy>".
base::Result<ScalableApp> parseScalableApp(const base::Json& object,
                                           UnknownFields unknown = UnknownFields::Refuse);
// Also adds each error to `problem`, with the path of its field.
base::Result<ScalableApp> parseScalableApp(const base::Json& object, Problem& problem);

// Declares the fields of the spec.
void readSpec(Fields& spec, ScalableApp& out);

// Returns the schema of the resource without its status, and reports fields that lack traits.
base::Json describeScalableApp(Problem& problem);

}  // namespace api
