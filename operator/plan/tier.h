// What a tier of an application is to the planner. A tier is a folder that fills in a Tier; it is
// registered in tiers.cpp, and nothing else knows of it.
//
//   for (const Tier& tier : plan::tiers()) {
//       if (tier.wanted(app)) { TierIntents intents = tier.intents(app, observed); ... }
//   }
//
// Thread safety: constants and pure functions.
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
    // Where they may be missing (see stateful/secrets.h): each costs a request.
    std::vector<SecretIntent> secrets = {};
    // To its pods, once its objects are applied. The next reconcile sees what came of them.
    std::vector<PodRequest> commands = {};
    std::vector<Scale> scales;
    std::vector<AnnotationPatch> annotations = {};
    std::vector<Patch> patches = {};
    std::vector<EventIntent> events = {};
    // Pods of a StatefulSet that are to be made anew, with its present template. A StatefulSet in
    // this list leaves its pods running, for its successor to adopt.
    std::vector<const base::Json*> replaced = {};
    // Children that nothing asks for any more and that have to stay for now, as they are.
    std::vector<const base::Json*> staying;
    // Set: the tier cannot be built from this spec. What there is of it stays as it is.
    std::optional<Cause> problem;
    // Set: one set, cluster or worker cannot be built, and the other fields are about the rest. They
    // are carried out, but no object of the tier is removed until the spec is corrected.
    std::optional<Cause> problemOfPart = {};
    // When time alone may change the answer.
    std::optional<std::chrono::milliseconds> requeueAfter = {};
};

struct SinglePoint {
    std::string tier;
    std::string what;
    std::string why;
};

// Something that works, but not as its user would assume. It does not affect Ready.
struct Warning {
    std::string reason;   // CamelCase
    std::string message;  // with the remedy
    std::string pod = {};
};

// What a tier runs instead of a default image that cannot use its data.
struct KeptImage {
    std::string image;
    std::string step;  // what the user can do
};

struct Endpoint {
    std::string name;
    std::string address;
};

// A condition beside the tier's own.
struct ExtraCondition {
    std::string type;
    bool value = false;
    std::string reason;
    std::string message;
    bool unknown = false;  // whatever the value
};

// The reason of what has no pods, as it was asked for.
inline constexpr const char* kScaledToZero = "ScaledToZero";
// Before that, while its last pods terminate.
inline constexpr const char* kScalingToZero = "ScalingToZero";

struct TierState {
    bool serving = false;  // with at least the capacity that is asked for
    bool settled = false;  // nothing is left to do: no rollout, no missing pod
    // The tier would serve, but it refuses new work until the application has caught up.
    bool backpressure = false;
    // The tier serves, but lacks something of the spec that a migration may need.
    bool preparing = false;
    // Its present work ends by a timeout of its own, so `progressDeadlineSeconds` does not run.
    bool hasOwnTimeout = false;
    std::string progress;  // where it stands, in words: "2 of 3 pods ready"
    std::string doing;     // CamelCase, while not settled: "RollingOut"
    std::optional<Cause> cause;
    base::Json summary;                  // status.<tier>
    base::Json effective;                // status.effective.<tier>; null: nothing was resolved
    std::vector<base::Json> sets;        // items of status.sets (stateful/member_set.h)
    std::vector<base::Json> operations;  // items of status.operations (stateful/operation.h)
    std::vector<SinglePoint> singlePoints;
    std::vector<Warning> warnings;
    std::vector<Endpoint> endpoints;
    std::vector<ExtraCondition> conditions;
    std::vector<EventIntent> events;
    // When time alone may change the answer.
    std::optional<std::chrono::milliseconds> requeueAfter;
    // A shorter interval for its polls, except the reusable ones, while it waits for a change.
    std::optional<std::chrono::milliseconds> pollEvery;
};

// A station of a request's way through the application, as people are shown it.
struct Hop {
    std::string name;    // "load balancer", "web"
    std::string detail;  // "2/2 ready, LeastConnections"
    bool works = false;
    std::string condition = {};  // that says why it does not; empty: the tier's own
    std::string tier = {};       // filled in by who asks for it
};

struct HopEvidence {
    const base::Json& app;  // with its status
    const api::Conditions& conditions;
    int64_t pods = 0;  // of the tier
    int64_t readyPods = 0;
    bool restWorks = true;   // the stations behind it
    std::string image = {};  // that a ready pod runs; empty: none is ready
};

// What a tier publishes to the pods that run the application's own programs: one Secret, mounted
// under /bindings/<type> and given as environment.
struct Binding {
    std::string type;    // "database"
    std::string secret;  // its name
    // Variables, each with the key of the Secret that has its value.
    std::vector<std::pair<std::string, std::string>> environment;
    // Variables with values that are no secret and may change: a Secret that was made stays as it is.
    std::vector<std::pair<std::string, std::string>> values = {};
    // If `secret` leads through a pooler: the Secret that migrations get instead, and its variables
    // for all pods.
    std::string directSecret = {};
    std::vector<std::pair<std::string, std::string>> directEnvironment = {};
    std::string caSecret = {};                // its `ca.crt` is added to the files; empty: none
    std::vector<std::string> addresses = {};  // HOST:PORT of its servers that have a NetworkPolicy
    bool mounted = true;                      // false: only as environment
};

// $NS, $APP, $PODS and $WEB (the labels of the pods of the tier and of the web tier) are filled in.
struct Remedy {
    const char* reason;
    const char* text;  // with the command to type where there is one
};

// A metric that is 1 while a condition is True and 0 while it is False; absent where neither is
// known.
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
    std::map<std::string, double> (*values)(const base::Json& status);
};

// A metric that grows with what pods count. Its label tells the series apart.
struct CountMetric {
    struct Series {
        const char* value;           // of the label
        const char* counter;         // of the pods
        const char* less = nullptr;  // another counter, which is taken off
    };
    const char* name;
    const char* help;
    const char* label;
    std::vector<Series> series;
};

// A tier that passes requests on. While it cannot, Services lead to the tier behind it.
struct ProxyRole {
    const char* behind;  // the name of that tier
    // All its pods are current and ready: a Service may change over to them.
    bool (*rolledOut)(const api::ScalableApp& app, const Observed& observed);
    // One of them is left: a Service that leads to them stays.
    bool (*serves)(const api::ScalableApp& app, const Observed& observed);
};

struct Tier {
    const char* name;                   // "web": the label's value and the field of spec and status
    const char* condition;              // "WebReady"
    std::optional<TierPods> pods = {};  // unset: it has none
    std::optional<TierDiagram> diagram = {};  // unset: the live page does not show it
    const char* field = nullptr;              // its path in the spec, if that is not `name`
    std::vector<const char*> alsoSets = {};   // further conditions that it may have
    // While a release is held, its functions get that release instead of the one that serves.
    bool plansCandidate = false;
    bool (*wanted)(const api::ScalableApp& app);
    TierIntents (*intents)(const api::ScalableApp& app, const Observed& observed);
    TierState (*state)(const api::ScalableApp& app, const Observed& observed);
    // Adds to `out` what the last status lacks and the children or their answers show
    // (common/lost_status.h). Runs before the rest, also if the tier is not wanted; null: nothing.
    void (*recover)(const api::ScalableApp& app, const Observed& observed,
                    api::Remembered& out) = nullptr;
    // What of a tier that is wanted no longer has to stay for now; null: nothing ever.
    std::vector<const base::Json*> (*lingering)(const api::ScalableApp& app,
                                                const Observed& observed) = nullptr;
    // Asked while the spec names no image (stateful/data_image.h); null: the tier has no data.
    std::optional<KeptImage> (*keptImage)(const api::ScalableApp& app,
                                          const Observed& observed) = nullptr;
    // Null, or no answer: requests do not come by it.
    std::optional<Hop> (*hop)(const HopEvidence& seen) = nullptr;
    bool outside = false;  // requests come by it before they come to the application's Service
    std::optional<ProxyRole> proxy = {};
    // The name of a container port that the operator may connect to, in pods that a Service routes
    // to (unreachable.h); null: the tier has no such pods.
    const char* probePort = nullptr;
    // The polls whose answers it needs; null: none. Tiers may share a poll by using the same id.
    std::vector<PodRequest> (*polls)(const api::ScalableApp& app,
                                     const Observed& observed) = nullptr;
    // What its pods count, by pod, out of their answers; null: nothing.
    std::map<std::string, Counts> (*counts)(const Observed& observed) = nullptr;
    // Of what all its pods have counted lately. A change of the answer causes a reconcile, so that
    // counts which grow with ordinary traffic need none; null: never.
    bool (*countsAreAlarming)(const Counts& lately) = nullptr;
    std::vector<CountMetric> countMetrics = {};
    std::vector<ConditionMetric> conditionMetrics = {};
    std::vector<StatusMetric> statusMetrics = {};
    std::vector<Binding> (*bindings)(const api::ScalableApp& app) = nullptr;  // null: none
    // What to do about the reasons that only this tier gives; those of pods are in failures.cpp.
    std::vector<Remedy> remedies = {};
};

// A tier in one plan.
struct TierReport {
    const Tier* tier = nullptr;
    TierState state;
    bool restartPending = false;
    bool isRefused = false;       // the operator cannot build it, or a part of it, from the spec
    bool podsAreApplied = false;  // its workloads are as the operator asks for them
    bool podsAreSettled = false;  // `state.settled` as the tier gave it
    // Its pods run the release before a held one, or serve only the outgoing release. Their trouble
    // does not stall this generation.
    bool runsEarlierRelease = false;
    // Its cause is of a server that this generation replaces or removes, which may be the fix.
    bool causeIsOutdated = false;
    std::optional<base::WallTime> stepBeganAt = {};  // as its pods show it (progress.h)
};

// The web pods and the workers.
bool runsRelease(const Tier& tier);

const std::vector<Tier>& tiers();

// For advice: "database.pooler" for the tier "pooler".
std::string fieldOfTier(const std::string& name);

}  // namespace plan
