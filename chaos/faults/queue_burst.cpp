// QueueBurst: a pod publishes the user's message many times to one of the application's own queues,
// and ends when the workers have cleared the backlog (ledger/burst.h).
#include <ranges>

#include "base/text.h"
#include "chaos/faults/faults.h"
#include "chaos/faults/plan.h"
#include "chaos/pods/pod.h"

namespace chaos::faults {
namespace {

std::optional<Refusal> unfitQueue(const topology::App& app, const api::ChaosBurst& burst) {
    const auto field = "spec.fault.burst.queue " + faults::quoted(burst.queue);
    const auto found = app.queues.find(burst.queue);
    if (found == app.queues.end()) {
        const auto names = base::join(std::views::keys(app.queues), ", ");
        return Refusal{"NoQueue",
                       field + ": ScalableApp " + faults::quoted(app.name) +
                           " has no such queue: " +
                           (names.empty() ? "add it to spec.queue.queues" : "use one of " + names)};
    }
    if (!found->second.hasWorkers) {
        return Refusal{"NoWorkers", field +
                                        ": no worker consumes it, so the messages would stay "
                                        "there: choose a queue that spec.workers names"};
    }
    // Leave half of the queue free, because a full queue rejects the application's own messages.
    const auto& limit = found->second.maxLength;
    if (const auto most = limit.value_or(0) / 2; limit && burst.messages > most) {
        return Refusal{"TooManyMessages",
                       "spec.fault.burst.messages " + std::to_string(burst.messages) +
                           " is more than half of the queue's maxLength: use at most " +
                           std::to_string(most)};
    }
    return std::nullopt;
}

class QueueBurst final : public Fault {
  public:
    const char* type() const override { return "QueueBurst"; }
    bool measures(std::string_view expectation) const override {
        return expectation == "backlogClearedSeconds";
    }
    bool lasts() const override { return true; }
    bool endsItself() const override { return true; }
    bool over(const Scene& scene) const override { return scene.seen.step.ended; }
    run::Needs needs() const override {
        run::Needs out;
        out.step = true;
        return out;
    }

    std::optional<Refusal> refuses(const api::ChaosExperimentSpec& spec,
                                   const run::Site&) const override {
        if (!spec.fault.burst) {
            return Refusal{"NothingToAdd", "spec.fault.burst is not set: give it queue and body"};
        }
        const auto limit = spec.expectations.backlogClearedSeconds;
        if (limit && *limit > spec.fault.lasts()) {
            return Refusal{"Contradiction",
                           "spec.expectations.backlogClearedSeconds " + std::to_string(*limit) +
                               " is longer than the run waits (spec.fault.durationSeconds " +
                               std::to_string(spec.fault.lasts()) + "): raise that, or lower it"};
        }
        return std::nullopt;
    }

    Plan plan(const Scene& scene, uint64_t) const override {
        const auto& burst = *scene.run.spec.fault.burst;
        auto plan = planOf(scene, {});
        plan.refusal = unfitQueue(scene.seen.app.value_or(topology::App{}), burst);
        plan.effects.push_back(
            {effects::kBurstPod, probes::stepName(scene.run.name), "", {}, {}, {}});
        plan.prediction.message = std::to_string(burst.messages) + " messages to queue " +
                                  burst.queue + ", which the application's workers process";
        return plan;
    }

    void watch(const Scene& scene, run::Status& status) const override {
        const auto desired = scene.seen.desired.find("workers");
        const int64_t workers = desired == scene.seen.desired.end() ? 0 : desired->second;
        if (!status.burst) {
            status.burst = run::BurstResult{workers, workers, {}};
        }
        if (workers > status.burst->workersPeak && !status.revertedAt) {
            status.burst->workersPeak = workers;
            status.tell(scene.seen.now, "the workers are scaled to " + std::to_string(workers));
        }
    }

    void conclude(const Scene& scene, run::Status& status) const override {
        if (status.burst && scene.seen.stepSeries) {
            status.burst->queue = scene.seen.stepSeries->burst;
        }
    }

    std::string unproved(const run::Run& run, const probe::Series& step) const override {
        if (!step.burst) {
            return "the pod that publishes the burst reported nothing";
        }
        const auto asked = run.spec.fault.burst->messages;
        if (step.burst->published < asked) {
            return "the broker confirmed " + std::to_string(step.burst->published) + " of " +
                   std::to_string(asked) + " messages: " + step.burst->problem;
        }
        return "";
    }

    // Returns a warning if the workers rejected most messages. Rejecting is much faster than
    // processing, so the measured time to clear the backlog would be too short.
    std::string unreached(const api::ChaosExperimentSpec&,
                          const run::Status& status) const override {
        const auto queue = status.burst ? status.burst->queue : std::nullopt;
        if (!queue || 2 * queue->deadLettered.value_or(0) <= queue->published) {
            return "";
        }
        return "the workers rejected most of the burst's messages, so its time says little about "
               "real ones: "
               "set fault.burst.body to a message that they process";
    }
};

}  // namespace

const Fault& queueBurst() {
    static const QueueBurst fault;
    return fault;
}

}  // namespace chaos::faults
