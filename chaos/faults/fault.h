// What every fault is, to the run that carries it out. A fault is one file in this folder and one
// line each in faults.h and faults.cpp; no other folder knows any of them by name.
//
//   const Fault* fault = faults::named("PodKill");
//   auto plan = fault->plan(scene);            // who, what remains, why not
//   ... the run writes plan.targets and plan.effects down as its intent ...
//   effects::apply(...), then fault->strike(scene, evidence) for each target
//   fault->intruders(scene)                     // while it lasts
//   effects::undo(...)                          // after it
//   fault->unproved(status, series)             // is there evidence that it bit?
//
// To add one: derive, give it its choice and its prediction (helpers in plan.h), say in `strike`
// what is done to a target, list in `plan().effects` what outlasts it. Deadline, sweep, crash
// safety and the order of writes come with the machine. Thread safety: pure, stateless.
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

// A CamelCase word that is API, and a line for people that names the field and the remedy.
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

// Whose traffic a fault can disturb.
enum class Reach {
    TargetTier,  // only what passes the tier of spec.target
    Twin,        // only the requests that the probe sends to the fault's own pod
    Anything
};

class Fault {
  public:
    virtual ~Fault() = default;
    virtual const char* type() const = 0;
    // Whether it stays in force until a deadline (spec.fault.durationSeconds).
    virtual bool lasts() const { return false; }
    // Whether it ends without being taken back: `over` says when.
    virtual bool endsItself() const { return false; }
    virtual bool over(const Scene&) const { return false; }
    // Whether all of their zone fails: otherwise its visitors go on, and are those to ask.
    virtual bool takesZone() const { return false; }
    // Whether its targets are to die; otherwise they are only named.
    virtual bool kills() const { return true; }
    // Whether it closes a zone's nodes to everybody. Only one such run goes on in a cluster.
    virtual bool closesZone() const { return false; }
    // Whether it sends HTTP requests beside those of the probe.
    virtual bool addsRequests() const { return false; }
    virtual Reach reach() const { return Reach::Anything; }
    // For the fields of spec.expectations that need the results of one particular fault.
    virtual bool measures(std::string_view /*expectation*/) const { return false; }
    // Whether its targets have to become unready, so that the number of ready pods can be predicted.
    virtual bool takesReadiness(const run::Status&) const { return true; }
    virtual run::Needs needs() const { return {}; }
    // Whether a new template of the web pods may be what the run is to measure.
    virtual bool acceptsRollout() const { return false; }
    // The servers that the user's programs had to do without, such as "Database".
    virtual std::vector<std::string> serversHit(const api::ChaosExperimentSpec& spec,
                                                const run::Status& status) const;
    // What cannot be done with this spec, or not here, whatever the cluster looks like.
    virtual std::optional<Refusal> refuses(const api::ChaosExperimentSpec& spec,
                                           const run::Site& site) const = 0;
    virtual Plan plan(const Scene& scene, uint64_t seed) const = 0;

    // For a fault with Needs::twin, which happens in a pod of its own. `like`: the probe's pod.
    virtual std::optional<probes::PodRequest> twin(const Scene&,
                                                   const probes::PodRequest& /*like*/) const {
        return std::nullopt;
    }
    virtual void aimProbe(const Scene&, probes::PodRequest&) const {}
    // What the probe has to wait for, and how much longer the steady state may take because of it.
    virtual std::optional<Refusal> unprepared(const Scene&) const { return std::nullopt; }
    virtual std::chrono::seconds preparation(const topology::App&) const { return {}; }

    // The pods among which its targets are and whose capacity it takes.
    virtual std::vector<topology::Pod> subjects(const Scene& scene) const;
    // How many of them are wanted now, where something else than the fault may have changed it.
    virtual std::optional<int64_t> wanted(const Scene& scene) const;
    // What is done to a target that is still there; empty: its death follows from the effects.
    virtual std::optional<run::Action> strike(const Scene& scene,
                                              const run::Evidence& target) const;
    // How far a target is known to have been hit, and whether it is still to be struck.
    virtual Look look(const Scene& scene, run::Evidence& evidence,
                      const std::vector<topology::Pod>& pods) const;
    // Whether a target that was hit serves again itself, instead of being replaced.
    virtual bool targetsReturn() const { return false; }
    // What a recovery needs beside enough ready pods.
    virtual bool restored(const Scene&) const { return true; }
    // Pods that have to go although they are no targets, because the fault keeps a place empty.
    virtual std::vector<topology::Pod> intruders(const Scene&) const { return {}; }
    // For a fault with results of its own: `watch` at every look from the injection until the
    // observation ends, then `conclude` once, with the log of its pod.
    virtual void watch(const Scene&, run::Status&) const {}
    virtual void conclude(const Scene&, run::Status&) const {}
    // Why nothing proves that the fault was there; empty: it was. `step`: of a pod of its own.
    virtual std::string unproved(const run::Run& run, const probe::Series& step) const;
    // The reason of a run that has ended early, if the fault itself is the cause.
    virtual std::string reasonOfEarlyEnd(const run::Status&) const { return ""; }
    // What fails the run whatever its expectations are.
    virtual std::optional<Refusal> broken(const run::Status&) const { return std::nullopt; }
    // A warning if the measured load may never have met the fault (unreached.h); empty: none.
    virtual std::string unreached(const api::ChaosExperimentSpec& spec,
                                  const run::Status& status) const;
};

// faults.cpp
const std::vector<const Fault*>& all();
const Fault* named(const std::string& type);
// The fault of a control run: nothing at all.
const Fault& none();

}  // namespace chaos::faults
