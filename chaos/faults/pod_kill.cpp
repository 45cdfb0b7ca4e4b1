// PodKill: deletes pods of a tier. Graceful by default (the pod's own termination grace), abrupt
// with graceSeconds 1; never with grace 0: that would take the object away before the kubelet knows
// whether the process is dead, and a recovery timed from there is fiction. Leaves nothing behind.
#include <algorithm>
#include "chaos/faults/faults.h"
#include "chaos/faults/plan.h"

namespace chaos::faults {
namespace {

using std::to_string;

class PodKill final : public Fault {
  public:
    const char* type() const override { return "PodKill"; }
    Reach reach() const override { return Reach::TargetTier; }

    std::optional<Refusal> refuses(const api::ChaosExperimentSpec&,
                                   const run::Site&) const override {
        return std::nullopt;
    }

    Plan plan(const Scene& scene, uint64_t seed) const override {
        const auto& target = scene.run.spec.target;
        auto pods = tierPods(scene);
        auto from = candidates(pods, target);
        if (static_cast<int64_t>(from.size()) < target.count) {
            auto plan = planOf(scene, {});
            refuse(plan, "NoTarget",
                   "tier " + quoted(target.tier) + " has " + to_string(from.size()) +
                       " pods to choose from" +
                       (target.zone.empty() ? "" : " in zone " + quoted(target.zone)) +
                       (target.role.empty() ? "" : " of role " + quoted(target.role)) +
                       (target.worker.empty() ? "" : " of worker " + quoted(target.worker)) +
                       ", spec.target.count asks for " + to_string(target.count));
            return plan;
        }
        const auto chosen = choose(from, static_cast<size_t>(target.count), seed);
        const bool inTurn = scene.run.spec.fault.oneAtATime;
        auto plan = planOf(scene, inTurn ? std::vector{chosen.front()} : chosen);
        // A pod that is given no time may take the requests with it that it was answering.
        if (scene.run.spec.fault.graceSeconds && plan.prediction.errorPercent == 0) {
            plan.prediction.errorPercent = 1;
        }
        checkCaps(plan, scene, static_cast<int64_t>(candidates(pods, "", "").size()));
        checkCapacity(plan, scene);
        if (inTurn) {
            plan.targets = chosen;
            plan.prediction.targets = planOf(scene, chosen).prediction.targets;
            plan.prediction.wholeWithinSeconds *= target.count;
            plan.prediction.zones.clear();  // each zone has its turn
        }
        return plan;
    }

    // A run leaves the remaining targets alone if the first ones have broken the application.
    std::string unproved(const run::Run& run, const probe::Series& step) const override {
        const auto& all = run.status.evidence;
        const auto have = [&](run::Hit hit) {
            return std::ranges::count(all, hit, &run::Evidence::hit);
        };
        const bool someAreDead = have(run::Hit::Dead) > 0 &&
                                 have(run::Hit::Dead) + have(run::Hit::Missed) == std::ssize(all);
        return run.spec.fault.oneAtATime && someAreDead ? "" : Fault::unproved(run, step);
    }
};

}  // namespace

const Fault& podKill() {
    static const PodKill fault;
    return fault;
}

}  // namespace chaos::faults
