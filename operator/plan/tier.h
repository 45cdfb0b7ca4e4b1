// The interface between the planner and the tiers of an application. Each tier is a folder that
// fills in a Tier and registers it in tiers.cpp. The planner needs no other knowledge of a tier.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "api/scalable_app.h"
#include "base/clock.h"
#include "base/json.h"
#include "plan/root_cause.h"
#include "plan/tier_view.h"
#include "plan/types.h"

namespace plan {

struct TierIntents {
    std::vector<base::Json> objects;
    // The Secrets that may be missing (stateful/secrets.h). List only those, because each costs a
    // request.
    std::vector<SecretIntent> secrets = {};
    // Commands for the tier's pods, sent once its objects are applied. The next reconcile sees the
    // result.
    std::vector<PodRequest> commands = {};
    std::vector<Scale> scales;
    std::vector<AnnotationPatch> annotations = {};
    std::vector<Patch> patches = {};
    std::vector<EventIntent> events = {};
    // StatefulSet pods to delete, so that they are recreated with the current template. A
    // StatefulSet in this list is deleted without its pods, which its successor adopts.
    std::vector<const base::Json*> replaced = {};
    // Children that are no longer planned, but have to stay unchanged for now.
    std::vector<const base::Json*> staying;
    // Set if the tier cannot be built from this spec. Its existing objects then stay unchanged.
    std::optional<Cause> problem;
    // Set if one set, cluster or worker cannot be built. The other fields cover the rest and are
    // carried out, but no object of the tier is removed until the spec is corrected.
    std::optional<Cause> problemOfPart = {};
    // When to reconcile again, because the intents may change with time alone.
    std::optional<std::chrono::milliseconds> requeueAfter = {};
};

using api::Endpoint;
using api::SinglePoint;

// A report of something that works, but not as the user would assume. It does not affect Ready.
struct Warning {
    std::string reason;   // in CamelCase
    std::string message;  // includes the remedy
    std::string pod = {};
    std::string key = {};  // tells apart warnings with the same reason
};

// The image that a tier runs instead of a default image that cannot use its data.
struct KeptImage {
    std::string image;
    std::string step;  // what the user can do to get the default image
};

// A condition that a tier sets in addition to its own Ready condition.
struct ExtraCondition {
    std::string type;
    bool value = false;
    std::string reason;
    std::string message;
    bool unknown = false;  // the status is Unknown, and `value` is ignored
};

// The condition reason of a tier that has no pods because the spec asks for none.
inline constexpr const char* kScaledToZero = "ScaledToZero";
// The reason that precedes kScaledToZero, while the last pods terminate.
inline constexpr const char* kScalingToZero = "ScalingToZero";

struct TierState {
    bool serving = false;  // the tier has at least the requested capacity
    bool settled = false;  // nothing is left to do: no rollout, no missing pod
    // Whether the tier would serve, but refuses new work until the application has caught up.
    bool backpressure = false;
    // Whether the tier serves, but still lacks a part of the spec that a migration may need.
    bool preparing = false;
    // Whether the tier's current work has its own timeout, so that `progressDeadlineSeconds` does
    // not apply.
    bool hasOwnTimeout = false;
    std::string progress;  // a short text, such as "2 of 3 pods ready"
    std::string doing;     // the reason while not settled, such as "RollingOut"
    std::optional<Cause> cause;
    api::TierSummaries summary;  // the tier sets its own part, and its part of `effective`
    std::vector<api::SetStatus> sets;
    std::vector<api::OperationStatus> operations;
    std::vector<SinglePoint> singlePoints;
    std::vector<Warning> warnings;
    std::vector<Endpoint> endpoints;
    std::vector<ExtraCondition> conditions;
    std::vector<EventIntent> events;
    // When to reconcile again, because the state may change with time alone.
    std::optional<std::chrono::milliseconds> requeueAfter;
    // A shorter interval for the tier's polls, except the reusable ones, while it waits for a
    // change.
    std::optional<std::chrono::milliseconds> pollEvery;
};

// One step on a request's path through the application, as the plugin shows it to users.
struct Hop {
    std::string name;    // such as "load balancer" or "web"
    std::string detail;  // such as "2/2 ready, LeastConnections"
    bool works = false;
    std::string condition = {};  // the condition that explains a failure; empty: the tier's own
    std::string tier = {};       // filled in by the caller of Tier::hop
};

struct HopEvidence {
    const base::Json& app;  // the ScalableApp, for its spec
    const api::AppStatus& status;
    int64_t pods = 0;  // the number of the tier's pods
    int64_t readyPods = 0;
    bool restWorks = true;   // whether the hops behind this one work
    std::string image = {};  // the image of a ready pod; empty if none is ready
};

// The connection details that a tier gives the application's pods: one Secret, which is mounted
// under /bindings/<type> and passed as environment variables.
struct Binding {
    std::string type;    // such as "database"
    std::string secret;  // the Secret's name
    // Environment variables, each with the key of the Secret that has its value.
    std::vector<std::pair<std::string, std::string>> environment;
    // Variables with literal values. Values that may change belong here, because an existing Secret
    // is never updated.
    std::vector<std::pair<std::string, std::string>> values = {};
    // If `secret` points to a pooler, `directSecret` is the Secret that migrations get instead, and
    // all pods get the variables in `directEnvironment` from it.
    std::string directSecret = {};
    std::vector<std::pair<std::string, std::string>> directEnvironment = {};
    // A Secret whose `ca.crt` is added to the mounted files. It may be empty.
    std::string caSecret = {};
    // The HOST:PORT addresses of the tier's servers that have a NetworkPolicy.
    std::vector<std::string> addresses = {};
    bool mounted = true;  // false: only as environment variables
};

// The advice for one reason. In `text`, the placeholders $NS, $APP, $PODS (the selector of the
// tier's pods) and $WEB (that of the web pods) are filled in.
struct Remedy {
    const char* reason;
    const char* text;  // includes the command to run, if there is one
};

// A metric that is 1 while a condition is True and 0 while it is False. Otherwise it is absent.
struct ConditionMetric {
    const char* condition;
    const char* name;
    const char* help;
};

// A gauge with a series for each value of one label, or a single one if `label` is empty.
struct StatusMetric {
    const char* name;
    const char* help;
    const char* label;
    std::map<std::string, double> (*values)(const api::AppStatus& status);
};

// A counter metric that adds up counters of the pods. Its label distinguishes the series.
struct CountMetric {
    struct Series {
        const char* value;           // the label's value
        const char* counter;         // the name of the pods' counter
        const char* less = nullptr;  // another counter, which is subtracted
    };
    const char* name;
    const char* help;
    const char* label;
    std::vector<Series> series;
};

// Describes a tier that forwards requests. While it cannot, Services select the tier behind it.
struct ProxyRole {
    const char* behind;  // the name of the tier behind the proxy
    // Whether all of the proxy's pods are current and ready, so that a Service may switch to them.
    bool (*rolledOut)(const api::ScalableApp& app, const Observed& observed);
    // Whether at least one of the proxy's pods is left, so that a Service keeps selecting them.
    bool (*serves)(const api::ScalableApp& app, const Observed& observed);
};

struct Tier {
    // The value of the tier label, and the tier's field in the spec and the status, such as "web".
    const char* name;
    const char* condition;                    // the type of its condition, such as "WebReady"
    std::optional<TierPods> pods = {};        // unset if the tier has no pods
    std::optional<TierDiagram> diagram = {};  // unset if the live page omits the tier
    const char* field = nullptr;              // the tier's path in the spec, if not `name`
    std::vector<const char*> alsoSets = {};   // other condition types that the tier may set
    // Whether the tier's functions get a held-back release instead of the release that serves.
    bool plansCandidate = false;
    bool (*wanted)(const api::ScalableApp& app);
    TierIntents (*intents)(const api::ScalableApp& app, const Observed& observed);
    TierState (*state)(const api::ScalableApp& app, const Observed& observed);
    // Adds to `out` the facts that the last status lacks but the children or their answers show
    // (common/lost_status.h). It runs first, even if the tier is not wanted, and may be null.
    void (*recover)(const api::ScalableApp& app, const Observed& observed,
                    api::AppStatus& out) = nullptr;
    // Returns the children that have to stay for now although the tier is no longer wanted. May be
    // null.
    std::vector<const base::Json*> (*lingering)(const api::ScalableApp& app,
                                                const Observed& observed) = nullptr;
    // Returns the image to keep when the spec names none and the default does not fit the data
    // (stateful/data_image.h). It is null for a tier without data.
    std::optional<KeptImage> (*keptImage)(const api::ScalableApp& app,
                                          const Observed& observed) = nullptr;
    // Returns the tier's hop. A null function or an empty result means that requests do not pass
    // the tier.
    std::optional<Hop> (*hop)(const HopEvidence& seen) = nullptr;
    bool outside = false;  // requests pass this tier before the application's Service
    std::optional<ProxyRole> proxy = {};
    // The name of a container port that the operator may probe, in pods that a Service routes to
    // (unreachable.h). It is null if the tier has no such pods.
    const char* probePort = nullptr;
    // Returns the polls whose answers the tier needs. May be null. Tiers share a poll by using the
    // same id.
    std::vector<PodRequest> (*polls)(const api::ScalableApp& app,
                                     const Observed& observed) = nullptr;
    // Reads each pod's counters from the answers to the polls. May be null.
    std::map<std::string, Counts> (*counts)(const Observed& observed) = nullptr;
    // Whether the recent counts of all the tier's pods indicate a problem. Only a change of the
    // result causes a reconcile, so counters that grow with ordinary traffic cause none. May be
    // null.
    bool (*countsAreAlarming)(const Counts& lately) = nullptr;
    std::vector<CountMetric> countMetrics = {};
    std::vector<ConditionMetric> conditionMetrics = {};
    std::vector<StatusMetric> statusMetrics = {};
    std::vector<Binding> (*bindings)(const api::ScalableApp& app) = nullptr;  // may be null
    // Advice for the reasons that only this tier reports. The advice for pod failures is in
    // failures.cpp.
    std::vector<Remedy> remedies = {};
};

// The result of one tier in one plan.
struct TierReport {
    const Tier* tier = nullptr;
    TierState state;
    bool restartPending = false;
    bool isRefused = false;       // the tier, or a part of it, cannot be built from the spec
    bool podsAreApplied = false;  // the tier's workloads match their intents
    bool podsAreSettled = false;  // `state.settled` as the tier itself reported it
    // Whether the tier's pods run the release before a held one, or serve only the outgoing
    // release. Their problems then do not stall the current generation.
    bool runsEarlierRelease = false;
    // Whether the cause concerns a server that this generation replaces or removes, which may fix
    // it.
    bool causeIsOutdated = false;
    std::optional<base::WallTime> stepBeganAt = {};  // the start of the current step (progress.h)
};

// Whether the tier is the web tier or the workers tier.
bool runsRelease(const Tier& tier);

const std::vector<Tier>& tiers();

// Returns the tier's path in the spec for messages, such as "database.pooler" for "pooler".
std::string fieldOfTier(const std::string& name);

}  // namespace plan
