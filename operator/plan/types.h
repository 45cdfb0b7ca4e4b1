// The input and the output of a plan (plan.h). Thread safety: plain values.
#pragma once

#include <chrono>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/clock.h"
#include "base/json.h"
#include "base/time_zone.h"

namespace plan {

inline constexpr const char* kGatewayGroup = "gateway.networking.k8s.io";

// The kind and the tier label of the object that stores an application's releases.
inline constexpr const char* kReleaseStoreKind = "ControllerRevision";
inline constexpr const char* kReleaseStoreTier = "release";

enum class Presence { Unknown, There, Missing };

// What the cluster's Gateway controller expects.
struct GatewaySettings {
    int64_t httpPort = 80;
    int64_t httpsPort = 443;
    bool routeTimeouts = false;  // a controller without them refuses the whole route
};

// A change of a tier's pods that prevents a wrong result, a loss or a leak (safety_fixes.cpp).
struct SafetyFix {
    std::string tier;
    std::string release;  // the first version that has the fix
    std::string harm;     // what can happen without the fix
    // Whether a workload of the tier needs the fix. Null: all do.
    bool (*affects)(const api::ScalableApp& app, const base::Json& workload) = nullptr;
};

// Whether an application may begin a restart for a safety fix.
enum class RestartTurn {
    Queued,   // other applications come first
    Granted,  // now
    Halted,   // the restart of an application has failed
    Manual,   // the team restarts its applications itself
};

// What is so outside of an app and decides about it: how the operator was set up, what the cluster
// offers, and what the app refers to.
struct Environment {
    int64_t operatorReplicas = 0;          // 0: nobody said
    std::string operatorNamespace = {};    // empty: not known
    std::string ingressClass = {};         // empty: the cluster's default
    bool gatewayApi = false;               // the cluster knows Gateway and HTTPRoute
    std::string sharedGateway = {};        // "namespace/name": routes go there, no Gateway is made
    std::string gatewayClass = {};         // of the Gateways that are made; empty: see below
    std::string gatewayClassProblem = {};  // why none could be chosen, and the remedy
    GatewaySettings gateway = {};
    Presence tlsSecret = Presence::Unknown;
    // The resourceVersions of Secrets and ConfigMaps that its pods use, as far as they are known, by
    // kind and name: "ConfigMap/shop".
    std::map<std::string, std::string> configVersions = {};
    // Those of them that are known not to exist.
    std::set<std::string> missingConfig = {};
    // Other applications of the namespace that serve one of its addresses, by that address.
    std::map<std::string, std::set<std::string>> sharedAddresses = {};
    // Of a copy: the names of the NetworkPolicies that undo its isolation (opening_policies.h).
    std::vector<std::string> openingPolicies = {};
    std::string policiesProblem = {};  // why the NetworkPolicies could not be listed

    bool resizeInPlace = false;     // pods may get other resources while they run
    std::string patroniImage = {};  // databases get Patroni from it; empty: the usual one
    std::string bucketImage = {};   // with versitygw and the tool that backs it up; likewise
    // Null: proxies get no NetworkPolicy. Else they do, and these peers may read their metrics.
    base::Json metricsReaders = nullptr;
    // Peers that may read the metrics of databases, poolers, caches and queues.
    base::Json scrapers = base::Json::array();
    api::Platform platform = {};
    std::vector<SafetyFix> safetyFixes = {};
    RestartTurn restartTurn = RestartTurn::Queued;
};

// The operator's own log-in at a pod. Its password is derived where it is used: no plan holds one.
struct Login {
    std::string user;
    std::string purpose;  // "patroni": each has a password of its own
};

struct PodAnswer {
    int status = 0;
    std::string body;
    bool tooLong = false;  // the body is incomplete: it had more than `mostBytes`
};

// The part of an answer that a plan depends on. Runs on the poller's thread, long after the plan,
// so it must be pure and capture by value.
using Digest = std::function<std::string(const PodAnswer&)>;

// The totals of one pod since its start.
struct RequestTotals {
    int64_t arrived = 0;
    int64_t served = 0;
};

// Requests a second, added up over the pods.
struct RequestRates {
    static constexpr std::chrono::seconds kOver{2};

    double pending = 0;  // the gauge's latest reading
    double arriving = 0;
    double served = 0;
    // The lowest of three intervals in a row. A spike of one second reaches at most two of them.
    double leastArriving = 0;
    // Of the minute before those intervals.
    double arrivingBefore = 0;
    double servedBefore = 0;
};

// The recent readings of a Gauge, added up over the pods.
struct Level {
    double mean = 0;  // of the last kMeanOver
    // The highest mean of the last `peakOver`. Empty: it has not been read for that long.
    std::optional<double> peak = {};
    std::optional<RequestRates> rates = {};  // empty: no pod has reported totals for long enough
};

// A number in a poll's answers that rises and falls, such as the requests in flight. The functions
// have the same constraints as a Digest.
struct Gauge {
    static constexpr std::chrono::seconds kMeanOver{10};

    std::string name;  // the same in the polls of all pods
    std::function<std::optional<int64_t>(const PodAnswer&)> read;
    std::chrono::seconds peakOver{0};
    std::function<std::string(const Level&)> digest;  // a change causes a reconcile
    std::function<std::optional<RequestTotals>(const PodAnswer&)> totals = {};
};

// As a request's method: only open a TCP connection, which counts as an answer with status 200.
inline constexpr const char* kConnectOnly = "TCP";

// A request to a pod: a poll, which only reads, or a command.
struct PodRequest {
    std::string id;  // names its answer, unique within the app: "database/shop-pg-0/cluster"
    std::string address = {};
    int64_t port = 0;
    std::string path;
    std::string method = "GET";
    std::string body = {};  // JSON
    // A JSON pointer to the one string of the body in which "${password:PURPOSE}" is replaced. The
    // rest may hold text from the spec, which must never expand to a password.
    std::string passwordAt = {};
    std::optional<Login> login = {};
    std::chrono::milliseconds within{2000};
    // What every answer of such a pod has in it. Without it something else answered in the pod's
    // place, such as the proxy of a mesh, and the pod counts as silent.
    std::string expects = {};
    std::string tier = {};     // the planner fills it in
    size_t mostBytes = 65536;  // of the answer's body

    // The rest applies to polls. The poller repeats them between reconciles, and enqueues the
    // application when the status code or the digest changes.
    std::chrono::milliseconds every{5000};
    Digest digest = {};  // null: the whole body
    // A reconcile normally sends the poll again. For one that is expensive, and on which no
    // destructive step depends, it may use the poller's last answer instead.
    bool reusable = false;
    bool hasCounts = false;  // every answer goes to Tier::counts
    std::optional<Gauge> gauge = {};
};

// What a pod has counted since it started, by the name of the counter.
using Counts = std::map<std::string, int64_t>;

// A chaos run that puts the app to the test right now.
struct ChaosRun {
    std::string name;
    std::string fault;         // CamelCase
    base::WallTime mustEndBy;  // should nobody be left to end it: it counts no longer then
};

// Everything the operator's caches hold about one app: every child that carries its label, pods and
// ReplicaSets included, as the API server gave them, with `events` where needsEvents() asks for it.
struct Observed {
    std::vector<base::Json> children;
    base::WallTime now;
    // What has to wait for something to serve waits for nothing: the plan is what it all ends in.
    bool assumeServing = false;
    Environment environment = {};
    std::optional<ChaosRun> chaos = {};
    // Why the API server refused a patch of an earlier plan, by tier.
    std::map<std::string, std::string> refusedPatches = {};
    // Answers to the polls, by id. A poll that was not answered in time is missing.
    std::map<std::string, PodAnswer> answers = {};
    // Since when a poll has had no answer, by id.
    std::map<std::string, base::WallTime> silentSince = {};
    // What came to the counts of the tiers' pods in the last ten to twenty seconds, by pod.
    std::map<std::string, Counts> countedLately = {};
    // Nodes of the app's pods whose kubelet has missed a renewal of its Lease.
    std::set<std::string> overdueNodes = {};
    // By the name of the gauge. One that has not been read for kMeanOver is missing.
    std::map<std::string, Level> levels = {};
    // The zones of timeZonesOf(), if they were looked up. Empty: there is none of that name.
    std::map<std::string, std::optional<base::TimeZone>> timeZones = {};
};

// The names of the time zones that planApp() needs.
std::set<std::string> timeZonesOf(const api::ScalableApp& app);

// One object in full, as our field manager wants it (server-side apply): identity, owner reference,
// labels and exactly the fields we own.
struct Intent {
    base::Json object;
};

// A Secret that is created where there is none of its name, and never read, changed or removed: the
// operator has no right to. "${password:PURPOSE}" in a value stands for that password of the app.
struct SecretIntent {
    base::Json object;
    // Not empty: the Secret also gets `ca.crt` and `ca.key` of a new CA with this common name.
    std::string authority = {};
};

// A pod count that the spec fixes. It is set with a merge patch, after the intents and only where
// it differs, and never is part of an intent: what server-side apply owns and no longer sends it
// takes away, and a Deployment without `replicas` falls to 1. So an autoscaler that takes over
// finds the count that was, and nothing has to be handed over.
struct Scale {
    std::string apiVersion;
    std::string kind;
    std::string namespace_;
    std::string name;
    int64_t replicas = 0;
    bool operator==(const Scale&) const = default;
};

// An annotation on an object that somebody else made and that is ours all the same: a pod.
struct AnnotationPatch {
    std::string apiVersion;
    std::string kind;
    std::string namespace_;
    std::string name;
    std::string uid;  // the patch's precondition
    std::string annotation;
    std::string value;
    bool operator==(const AnnotationPatch&) const = default;
};

// A merge patch of the labels and annotations of a child that the operator does not apply.
struct MetadataPatch {
    std::string apiVersion;
    std::string kind;
    std::string namespace_;
    std::string name;
    base::Json metadata;  // with the UID as the precondition
};

// A JSON patch of a child that the operator does not apply, such as a pod's resources or readiness.
// The server may refuse it: see Observed::refusedPatches.
struct Patch {
    std::string apiVersion;
    std::string kind;
    std::string namespace_;
    std::string name;
    std::string subresource;  // may be empty
    base::Json operations;    // RFC 6902; they test the UID
    std::string tier = {};    // the planner fills it in
    bool operator==(const Patch&) const = default;
};

struct Removal {
    std::string apiVersion;
    std::string kind;
    std::string namespace_;
    std::string name;
    std::string uid;            // the delete's precondition
    bool afterItsPods = false;  // it stays until they have ended, and so they stay in `children`
    bool leavesPods = false;    // its pods run on without an owner
};

struct EventIntent {
    bool warning = false;
    std::string reason;
    std::string action;
    std::string note;
};

struct Plan {
    std::vector<SecretIntent> secrets;  // before everything else: pods refer to them
    std::vector<Intent> intents;        // in the order of creation
    std::vector<Scale> scales;          // those that hold already included
    std::vector<Removal> removals;      // what nothing asks for any more, pods that are replaced
    std::vector<AnnotationPatch> annotations;  // those that are missing
    std::vector<Patch> patches;                // to be sent once their tier's objects are applied
    std::vector<PodRequest> commands;          // likewise
    std::vector<MetadataPatch> metadata;       // last, because nothing depends on them
    base::Json status;                         // the whole `status`, ready to write
    std::vector<EventIntent> events;
    std::vector<std::string> refusals;  // what of the spec cannot be built, and why
    // When time alone may change the answer (a deadline): look again then.
    std::optional<std::chrono::milliseconds> requeueAfter;
    // By tier: a shorter interval for its polls, while it waits for a change.
    std::map<std::string, std::chrono::milliseconds> pollEvery;
};

}  // namespace plan
