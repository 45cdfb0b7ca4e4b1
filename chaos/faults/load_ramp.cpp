// LoadRamp: a second load pod adds requests in steps, and stops after the first step that exceeds
// the latency or error limit (probe/ramp.h). The run records the highest sustained rate, and the
// tier that was overloaded first.
#include "chaos/faults/faults.h"
#include "chaos/faults/plan.h"
#include "chaos/faults/strain.h"
#include "chaos/faults/unreached.h"
#include "chaos/pods/pod.h"
#include "chaos/probe/ramp.h"

namespace chaos::faults {
namespace {

// Returns the request rate of a step, including the run's steady load. Requires spec.fault.ramp.
int64_t rateOfStep(const api::ChaosExperimentSpec& spec, int64_t number) {
    return spec.load.requestsPerSecond + number * spec.fault.ramp->stepRequestsPerSecond;
}

class LoadRamp final : public Fault {
  public:
    const char* type() const override { return "LoadRamp"; }
    bool addsRequests() const override { return true; }
    bool measures(std::string_view expectation) const override {
        return expectation == "minRequestsPerSecond";
    }
    bool lasts() const override { return true; }
    bool endsItself() const override { return true; }
    bool over(const Scene& scene) const override { return scene.seen.step.ended; }
    run::Needs needs() const override {
        run::Needs out;
        out.step = true;
        out.cpu = true;
        return out;
    }

    std::optional<Refusal> refuses(const api::ChaosExperimentSpec& spec,
                                   const run::Site&) const override {
        if (!spec.fault.ramp) {
            return Refusal{"NothingToAdd",
                           "spec.fault.ramp is not set: give it stepRequestsPerSecond"};
        }
        const auto peak = rateOfStep(spec, spec.fault.ramp->steps);
        if (const auto wanted = spec.expectations.minRequestsPerSecond; wanted && *wanted > peak) {
            return Refusal{"Contradiction",
                           "spec.expectations.minRequestsPerSecond " + std::to_string(*wanted) +
                               " is more than the ramp reaches (" + std::to_string(peak) +
                               "): lower it, or raise spec.fault.ramp.steps"};
        }
        return std::nullopt;
    }

    Plan plan(const Scene& scene, uint64_t) const override {
        const auto& spec = scene.run.spec;
        auto plan = planOf(scene, {});
        plan.effects.push_back(
            {effects::kLoadPod, probes::stepName(scene.run.name), "", {}, {}, {}});
        plan.prediction.errorPercent = 100;  // any error rate is expected: the ramp provokes errors
        plan.prediction.message = "web " + std::to_string(spec.load.requestsPerSecond) +
                                  " -> at most " +
                                  std::to_string(rateOfStep(spec, spec.fault.ramp->steps)) +
                                  " requests per second, in steps of " +
                                  std::to_string(spec.fault.ramp->stepRequestsPerSecond) + " for " +
                                  std::to_string(spec.fault.ramp->stepSeconds) + " s each";
        return plan;
    }

    void watch(const Scene& scene, run::Status& status) const override {
        auto& result = status.ramp ? *status.ramp : status.ramp.emplace();
        result.cpuObserved = result.cpuObserved || scene.seen.cpu.has_value();
        noteStrains(scene.seen, status.intentAt.value_or(scene.seen.now), result.strains);
    }

    void conclude(const Scene& scene, run::Status& status) const override {
        const auto& log = scene.seen.stepSeries;
        if (!log || !log->header) {
            return;
        }
        const auto& ramp = *scene.run.spec.fault.ramp;
        auto& result = status.ramp ? *status.ramp : status.ramp.emplace();
        const probe::Ramp bounds{.stepSeconds = ramp.stepSeconds,
                                 .maxP99 = std::chrono::milliseconds(ramp.maxP99Milliseconds),
                                 .maxErrorPercent = ramp.maxErrorPercent};
        for (const auto& step : probe::judgeSteps(bounds, log->seconds)) {
            const auto number = std::ssize(result.steps) + 1;
            const auto rate = rateOfStep(scene.run.spec, number);
            result.steps.push_back(
                {rate, step.requests, step.failed, step.p99Microseconds, step.outcome});
            if (step.outcome == probe::StepOutcome::Held) {
                result.heldRequestsPerSecond = rate;
            } else if (step.outcome != probe::StepOutcome::NotMeasured) {
                const std::chrono::seconds length(ramp.stepSeconds);
                const auto end = log->header->startedAt + number * length;
                auto first = firstToGiveWay(result, end - length, end);
                result.firstTier = std::move(first.tier);
                result.evidence = std::move(first.evidence);
            }
        }
    }

    std::string unproved(const run::Run& run, const probe::Series&) const override {
        const auto& result = run.status.ramp;
        return result && !result->steps.empty()
                   ? ""
                   : "the pod that adds the load did not report a complete step";
    }

    std::string unreached(const api::ChaosExperimentSpec&,
                          const run::Status& status) const override {
        return cachedLoadWarning(status);
    }
};

}  // namespace

const Fault& loadRamp() {
    static const LoadRamp fault;
    return fault;
}

}  // namespace chaos::faults
