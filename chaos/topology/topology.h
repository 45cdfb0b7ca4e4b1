// What a chaos run knows of an application: who its pods are, what they serve, how many must be
// there. Taken from the application's own labels, spec and status, never from a selector that a
// person guesses.
//
//   topology::App app = topology::parseApp(json);
//   std::vector<topology::Pod> pods = ...parsePod(podJson, zoneOfNode)...;
//   topology::readyCount(pods);
//
// A tier is one line of the table in chaos/registry.cpp: its name in the API, the label of its pods
// and its capacity rule. Nothing else knows tiers by name.
// Thread safety: plain values, pure functions.
#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "api/chaos.h"
#include "api/condition.h"
#include "api/platform.h"
#include "api/workers.h"
#include "base/clock.h"
#include "base/json.h"
#include "chaos/topology/activity.h"
#include "chaos/topology/injectors.h"

namespace chaos::topology {

inline constexpr const char* kOptInLabel = "scalableapp.dev/chaos";
inline constexpr const char* kOptInValue = "allowed";
inline constexpr const char* kZoneLabel = "topology.kubernetes.io/zone";
// On a node that the cluster's own processes run on.
inline constexpr const char* kControlPlaneLabel = "node-role.kubernetes.io/control-plane";
// On a node under a fault: who, until when, and what to give back (effects/node_mark.h).
inline constexpr const char* kMarkAnnotation = "scalableapp.dev/chaos-fault";

// On a pod whose container a run has ended: the run's uid, and how often it had restarted before.
inline constexpr const char* kStruckAnnotation = "scalableapp.dev/chaos-struck";

// The first container of a pod: of a tier's pods, the one that serves.
struct Container {
    size_t index = 0;  // in `spec.containers`
    std::string image;
    std::string imageId;  // of what runs, as its status says
    int64_t restarts = 0;
    std::optional<base::WallTime> startedAt;      // by its node's clock; empty: it does not run
    std::optional<base::WallTime> exitedAt = {};  // the last time
    int64_t exitCode = 0;
};

struct Pod {
    std::string namespace_;
    std::string name;
    std::string uid;
    std::string tier;  // value of the tier label
    std::string node;
    std::string address;    // its IP
    std::string zone;       // empty: its node names none
    std::string zoneLabel;  // its own: only of pods that the application has by zone
    std::string role;       // as spec.target.role says it: "Primary", "Replica"; empty: it has none
    std::string version;    // resourceVersion it was seen at
    bool annotated = false;  // it has annotations at all
    Container container;
    std::string struckBy;  // of kStruckAnnotation; empty: there is none
    int64_t restartsWhenStruck = 0;
    bool ready = false;
    bool ended = false;  // phase Succeeded or Failed, or every container terminated
    // When the delete was accepted: the server's deletionTimestamp less the grace it granted.
    std::optional<base::WallTime> deletedAt;
    std::optional<base::WallTime> createdAt = {};
    std::optional<base::WallTime> readyChangedAt = {};
    Injection injection = {};
    std::string worker = {};  // the name of its worker; empty: it is of another tier
    bool isHttpWorker = false;
    bool isFinished = false;  // no container will start again, as after an eviction

    bool serving() const { return ready && !deletedAt; }
};

struct Node {
    std::string name;
    std::string uid;
    std::string version;  // resourceVersion it was seen at
    std::string zone;
    bool ready = false;
    bool unschedulable = false;
    bool controlPlane = false;
    base::Json taints = base::Json::array();
    std::string mark;  // the annotation of a fault on it, as text; empty: none
};

// The autoscaler of the web tier, summed over zones.
struct Scaler {
    int64_t desired = 0;
    int64_t maximum = 0;
    bool metricOver = false;  // a metric it knows is over its target
    // How long it keeps what it has after the load; Kubernetes' own default where none says.
    int64_t scaleDownAfterSeconds = 0;
};

// An item of the application's status.sets.
struct MemberSet {
    std::string tier;  // value of the tier label
    int64_t size = 0;
    std::string primary = {};  // a pod; empty: none
    std::string binding = {};  // the Secret that the application logs in with
};

// An item of the application's spec.queue.queues.
struct AppQueue {
    std::string nameInBroker;
    std::optional<int64_t> maxLength = {};
    bool hasWorkers = false;
};

struct App {
    std::string name;
    std::string namespace_;
    std::string uid;
    int64_t generation = 0;
    bool optedIn = false;
    // What its web pods need to be scheduled and to pull their image.
    std::vector<std::string> imagePullSecrets;
    std::vector<api::Toleration> tolerations;
    std::map<std::string, std::string> nodeSelector;
    api::Platform platform;
    bool deleting = false;
    bool ready = false;
    bool reconciling = false;    // a change is being rolled out
    std::string readyMessage;    // of the Ready condition, for people
    int64_t wantedReplicas = 0;  // of the web tier: replicas or minReplicas
    int64_t startupSeconds = 0;  // how long one of its pods may take to start
    int64_t webPort = 0;
    std::string healthHost;          // the Host header of its health check; empty: it sets none
    std::vector<std::string> zones;  // by name, without drained ones; empty: it names none
    int64_t balancers = 0;           // pods of the load balancer that are asked for
    int64_t edges = 0;               // pods of the CDN, over all zones
    int64_t poolers = 0;
    // By the spec: a run may be created before the application has a status.
    bool hasDatabase = false;
    bool hasQueue = false;
    bool hasOtherWorkers = false;  // whose jobs are somewhere else, such as in the database
    bool stickyClients = false;    // the load balancer keeps each client on one web pod
    std::map<std::string, AppQueue> queues = {};  // by name
    std::vector<MemberSet> sets;
    std::map<int64_t, int64_t> shards;  // the cluster of each that has left the database `app`
    std::optional<base::WallTime> readySince;
    Activity activity = {};
    // Its conditions, followed by its warnings and its root cause, which have no `status`.
    api::Conditions reports = {};
    std::vector<std::string> steppedDown = {};  // the primaries that did in the last ten minutes
    int64_t fallbackStatus = 0;  // of resilience.degradation.staticResponse; 0: it has none
    std::string fallbackBody = {};
    std::string whyNoCacheFlush = {};  // empty: it has a cache whose keys may be lost
    std::map<std::string, api::WorkerHttp> workerRoutes = {};  // by the name of the worker
    std::set<std::string> ownServers = {};                     // values of fault.dependency.name
    // What serves, which is not the spec's release after a failed migration or canary.
    int64_t releaseNumber = 0;  // 0: the status lists none
    std::string image = {};
    int64_t drainSeconds = 0;
    // For each worker with a queue or with Redis lists; empty: the status does not say.
    std::map<std::string, std::optional<int64_t>> backlogs = {};
};

// The tier label of the further clusters of a sharded database.
inline constexpr const char* kSharding = "sharding";

// The one among equals that takes the writes, in tiers that have one.
inline constexpr const char* kPrimary = "Primary";

// What of an application is capacity of one kind.
struct Tier {
    const char* name;         // in spec.target.tier
    const char* label;        // value of scalableapp.dev/tier
    bool hasPrimary = false;  // one of its pods, which another one can stand in for
};
const std::vector<Tier>& tiers();           // chaos/registry.cpp
const Tier* tierNamed(const std::string&);  // null: no such tier
// Those, and a tier for each further cluster of a sharded database, labelled "sharding/s1" and so on.
const std::vector<Tier>& tiersAndClusters();
const Tier* tierOf(const api::ChaosTarget& target);  // null: no such tier
// The tier label of an object, with the set for the further clusters.
std::string tierLabelOf(const base::Json& object);
const Tier* tierLabelled(const std::string&);

// Of any object; empty: it has none of that name.
std::string labelOf(const base::Json& object, const char* label);
Pod parsePod(const base::Json& pod, const std::map<std::string, std::string>& zoneOfNode);
App parseApp(const base::Json& app);
Node parseNode(const base::Json& node);
Scaler parseScalers(const std::vector<base::Json>& horizontalPodAutoscalers);

// Pods that serve now: ready and not being deleted.
int64_t readyCount(const std::vector<Pod>& pods);
// The same by zone; pods of nodes without one under "".
std::map<std::string, int64_t> readyByZone(const std::vector<Pod>& pods);
// Of a tier's pods the one that takes the writes; null: none says that it does.
const Pod* primaryOf(const std::vector<Pod>& pods);
std::vector<Pod> ofTier(const std::vector<Pod>& pods, const std::string& label);

// How many pods of a tier must serve after the fault. The application's own disruption budget says
// so (`desiredHealthy`); where none exists, all but one of what was asked for, and never none at
// all.
// Workers without `http` have no minimum: their work waits in the queue.
int64_t minimumOf(const App& app, const std::string& tier,
                  std::optional<int64_t> budgetDesiredHealthy);

}  // namespace chaos::topology
