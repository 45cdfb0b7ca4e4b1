// The interface between a run and its fault. Each fault is one file in this folder, listed in
// faults.h and faults.cpp. No other folder refers to a fault by name. Faults have no state.
//
// A run calls plan(), and saves the plan's targets and effects in its status as its "intent". It
// then applies the effects, calls strike() for each target, and calls intruders() while the fault
// lasts. Finally it undoes the effects, and calls unproved() to check that the fault took place.
//
// To add a fault, derive from Fault. Choose targets and predict the result in plan() (see plan.h),
// list lasting changes in its `effects`, and define the action on a target in strike(). The state
// machine provides the deadline, the sweep, crash safety and the order of writes.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "chaos/effects/effect.h"
#include "chaos/faults/evidence.h"
#include "chaos/model/seen.h"

namespace chaos::faults {

using effects::Scene;

// The reason why a run cannot proceed. `reason` is a CamelCase word that is part of the API, and
// `message` names the field and the remedy.
struct Refusal {
    std::string reason;
    std::string message;
};

struct Plan {
    run::Prediction prediction;
    std::vector<run::Target> targets;
    std::vector<run::Effect> effects;
    std::string driver;
    std::optional<Refusal> refusal;
};

// The traffic that a fault can disturb.
enum class Reach {
    TargetTier,  // only traffic that passes through the tier of spec.target
    Twin,        // only the requests that the probe sends to the fault's own pod
    Anything
};

class Fault {
  public:
    virtual ~Fault() = default;
    virtual const char* type() const = 0;
    // Whether the fault stays in force until a deadline (spec.fault.durationSeconds).
    virtual bool lasts() const { return false; }
    // Whether the fault ends without being reverted. over() reports when it has ended.
    virtual bool endsItself() const { return false; }
    virtual bool over(const Scene&) const { return false; }
    // Whether the targets' whole zone fails. If not, the probe runs in that zone, whose clients are
    // the ones affected.
    virtual bool takesZone() const { return false; }
    // Whether the fault kills its targets. If not, the targets only name the affected pods.
    virtual bool kills() const { return true; }
    // Whether the fault closes a zone's nodes to all workloads. A cluster has one such run at a
    // time.
    virtual bool closesZone() const { return false; }
    // Whether the fault sends HTTP requests in addition to the probe's.
    virtual bool addsRequests() const { return false; }
    virtual Reach reach() const { return Reach::Anything; }
    // Whether this fault provides the results for a fault-specific field of spec.expectations.
    virtual bool measures(std::string_view /*expectation*/) const { return false; }
    // Whether the targets must become unready, so that the number of ready pods can be predicted.
    virtual bool takesReadiness(const run::Status&) const { return true; }
    virtual run::Needs needs() const { return {}; }
    // Whether a rollout of the web pods may be the event that the run measures.
    virtual bool acceptsRollout() const { return false; }
    // Returns the servers that the fault took away from the application, such as "Database".
    virtual std::vector<std::string> serversHit(const api::ChaosExperimentSpec& spec,
                                                const run::Status& status) const;
    // Returns a refusal if the spec or this installation rules the fault out, in any cluster state.
    virtual std::optional<Refusal> refuses(const api::ChaosExperimentSpec& spec,
                                           const run::Site& site) const = 0;
    virtual Plan plan(const Scene& scene, uint64_t seed) const = 0;

    // Returns the twin pod in which a fault with Needs::twin happens. `like` is the probe's pod.
    virtual std::optional<probes::PodRequest> twin(const Scene&,
                                                   const probes::PodRequest& /*like*/) const {
        return std::nullopt;
    }
    virtual void aimProbe(const Scene&, probes::PodRequest&) const {}
    // unprepared() returns what the probe must still wait for, and preparation() the extra time
    // that the steady state gets for that wait.
    virtual std::optional<Refusal> unprepared(const Scene&) const { return std::nullopt; }
    virtual std::chrono::seconds preparation(const topology::App&) const { return {}; }

    // Returns the pods from which targets are chosen, and whose capacity the fault reduces.
    virtual std::vector<topology::Pod> subjects(const Scene& scene) const;
    // Returns the desired number of subjects(), if something other than the fault may change it.
    virtual std::optional<int64_t> wanted(const Scene& scene) const;
    // Returns the action against a target that still exists, or nullopt if the effects kill it.
    virtual std::optional<run::Action> strike(const Scene& scene,
                                              const run::Evidence& target) const;
    // Updates a target's evidence, and returns whether the target still has to be struck.
    virtual Look look(const Scene& scene, run::Evidence& evidence,
                      const std::vector<topology::Pod>& pods) const;
    // Whether a struck target recovers and serves again, instead of being replaced.
    virtual bool targetsReturn() const { return false; }
    // Whether the fault's own conditions for recovery hold, in addition to enough ready pods.
    virtual bool restored(const Scene&) const { return true; }
    // Returns pods that are not targets but must be removed, because the fault keeps their zone or
    // node empty.
    virtual std::vector<topology::Pod> intruders(const Scene&) const { return {}; }
    // Hooks for a fault with its own results. watch() is called at every poll from the injection to
    // the end of the observation. conclude() is then called once, with the log of the fault's pod.
    virtual void watch(const Scene&, run::Status&) const {}
    virtual void conclude(const Scene&, run::Status&) const {}
    // Returns why there is no proof that the fault took place, or "" if there is. `step` is the log
    // of the fault's own pod.
    virtual std::string unproved(const run::Run& run, const probe::Series& step) const;
    // Returns the reason for a run that ended early because of the fault itself, and otherwise "".
    virtual std::string reasonOfEarlyEnd(const run::Status&) const { return ""; }
    // Returns a problem that fails the run regardless of its expectations.
    virtual std::optional<Refusal> broken(const run::Status&) const { return std::nullopt; }
    // Returns a warning if the load may never have reached the fault (unreached.h), or "".
    virtual std::string unreached(const api::ChaosExperimentSpec& spec,
                                  const run::Status& status) const;
};

// The registry of faults, defined in faults.cpp. named() returns null for an unknown type.
const std::vector<const Fault*>& all();
const Fault* named(const std::string& type);
// Returns the fault of a control run, which does nothing.
const Fault& none();

}  // namespace chaos::faults
