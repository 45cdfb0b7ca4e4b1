// LoadStep: more visitors, all at once. A second load pod adds spec.fault.requestsPerSecond for
// spec.fault.durationSeconds and ends by itself; what is watched is the autoscaler (run/scaling.h).
#include <chrono>
#include <cmath>

#include "chaos/faults/faults.h"
#include "chaos/faults/plan.h"
#include "chaos/faults/unreached.h"
#include "chaos/model/window.h"
#include "chaos/pods/pod.h"

namespace chaos::faults {
namespace {

// Of the requests asked for: less is no such step.
constexpr int64_t kLeastPercent = 80;

double servedPerSecondIn(const probes::Window& window) {
    return window.perSecond() * (1 - window.errorPercent() / 100);
}

std::optional<run::LoadStepMeasure> measureLoadStep(const probe::Series& steady,
                                                    const probe::Series& step,
                                                    base::WallTime observedUntil) {
    constexpr std::chrono::seconds kSecond{1};
    if (!step.header || step.seconds.empty()) {
        return std::nullopt;
    }
    const auto begin = step.header->startedAt;
    const auto end = step.startOf(step.seconds.back()) + kSecond;
    const auto added = probes::over(step, begin, end);
    const auto usual = probes::over(steady, begin, end);
    const auto after = probes::over(steady, end - kSecond, observedUntil);
    if (added.seconds == 0 || usual.seconds == 0 || after.seconds < probes::kPeak.count()) {
        return std::nullopt;
    }
    run::LoadStepMeasure out{
        .sentPerSecond = std::lround(added.perSecond() + usual.perSecond()),
        .servedPerSecond = std::lround(servedPerSecondIn(added) + servedPerSecondIn(usual))};
    if (const auto last = after.lastError.value_or(end); last > end) {
        out.errorsAfterMilliseconds =
            std::chrono::ceil<std::chrono::milliseconds>(last - end).count();
        out.errorsEnded = last + probes::kPeak <= observedUntil;
    }
    return out;
}

class LoadStep final : public Fault {
  public:
    const char* type() const override { return "LoadStep"; }
    bool addsRequests() const override { return true; }
    bool measures(std::string_view expectation) const override {
        return expectation == "autoscaling";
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
        if (spec.fault.requestsPerSecond) {
            return std::nullopt;
        }
        return Refusal{"NothingToAdd",
                       "spec.fault.requestsPerSecond: say how much load the step adds"};
    }

    Plan plan(const Scene& scene, uint64_t) const override {
        auto plan = planOf(scene, {});
        plan.effects.push_back(
            {effects::kLoadPod, probes::stepName(scene.run.name), "", {}, {}, {}});
        const auto& spec = scene.run.spec;
        plan.prediction.message =
            "web " + std::to_string(spec.load.requestsPerSecond) + " -> " +
            std::to_string(spec.load.requestsPerSecond + *spec.fault.requestsPerSecond) +
            " requests per second on " + std::to_string(plan.prediction.readyBefore) +
            " ready pods" +
            (scene.seen.scaler ? ", the autoscaler may ask for up to " +
                                     std::to_string(scene.seen.scaler->maximum)
                               : ", no autoscaler");
        return plan;
    }

    void conclude(const Scene& scene, run::Status& status) const override {
        const auto& seen = scene.seen;
        if (status.measurements && status.observedUntil && seen.series && seen.stepSeries) {
            status.measurements->loadStep =
                measureLoadStep(*seen.series, *seen.stepSeries, *status.observedUntil);
        }
    }

    std::string unproved(const run::Run& run, const probe::Series& step) const override {
        if (run.status.effects.empty() || !run.status.effects[0].appliedAt) {
            return "the added load never started";
        }
        int64_t sent = 0;
        for (const auto& second : step.seconds) {
            sent += second.sent;
        }
        auto seconds = static_cast<int64_t>(step.seconds.size());
        auto asked = run.spec.fault.requestsPerSecond.value_or(0) * seconds;
        if (seconds < 5 || sent * 100 < kLeastPercent * asked) {
            return "the added load was " + std::to_string(sent) + " requests in " +
                   std::to_string(seconds) + " s, of " + std::to_string(asked) + " asked for";
        }
        return "";
    }

    std::string unreached(const api::ChaosExperimentSpec&,
                          const run::Status& status) const override {
        return cachedLoadWarning(status);
    }
};

// A control run: the load, the watching, and no fault.
class Nothing final : public Fault {
  public:
    const char* type() const override { return "Nothing"; }
    bool lasts() const override { return true; }
    std::optional<Refusal> refuses(const api::ChaosExperimentSpec&,
                                   const run::Site&) const override {
        return std::nullopt;
    }
    Plan plan(const Scene& scene, uint64_t) const override {
        auto plan = planOf(scene, {});
        plan.prediction.message = "control run: the same load, no fault";
        return plan;
    }
    std::string unproved(const run::Run&, const probe::Series&) const override { return ""; }
};

}  // namespace

const Fault& loadStep() {
    static const LoadStep fault;
    return fault;
}

const Fault& nothing() {
    static const Nothing fault;
    return fault;
}

}  // namespace chaos::faults
