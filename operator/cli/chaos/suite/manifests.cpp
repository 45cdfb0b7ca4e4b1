#include "cli/chaos/suite/manifests.h"

#include <array>
#include <cstdint>
#include <string>
#include <utility>

#include "base/digest.h"
#include "chaos/model/kinds.h"

namespace cli::suite {
namespace {

// The label on a suite's objects. Its value is the application's name.
constexpr const char* kSuiteLabel = "scalableapp.dev/chaos-suite";
constexpr size_t kMaxNameLength = 40;
constexpr size_t kFirstHour = 9;
// The cooldown between scheduled runs. It is short enough to allow one experiment an hour.
constexpr int64_t kCooldownSeconds = 1800;

// Returns the name of an experiment's object. A shortened name gets a digest, so that applications
// with the same long prefix do not collide.
std::string objectNameOf(const std::string& app, const std::string& experiment) {
    const auto suffix = "-suite-" + experiment;
    if (app.size() + suffix.size() <= kMaxNameLength) {
        return app + suffix;
    }
    const auto tail = "-" + base::shortDigest(app) + suffix;
    return app.substr(0, kMaxNameLength - tail.size()) + tail;
}

base::Json manifestOf(const kube::ResourceType& type, const api::ScalableApp& app,
                      const Experiment& experiment, base::Json spec) {
    return {{"apiVersion", type.apiVersion()},
            {"kind", type.kind},
            {"metadata",
             {{"name", objectNameOf(app.name, experiment.name)},
              {"namespace", app.namespace_},
              {"labels", {{kSuiteLabel, app.name}}}}},
            {"spec", std::move(spec)}};
}

}  // namespace

base::Json experimentManifest(const api::ScalableApp& app, const Experiment& experiment) {
    return manifestOf(chaos::kChaosExperiments, app, experiment, experiment.spec);
}

base::Json scheduleManifest(const api::ScalableApp& app, const Experiment& experiment) {
    static constexpr std::array kDays{"MON", "TUE", "WED", "THU", "FRI"};
    const auto hour = kFirstHour + experiment.position / kDays.size();
    const auto cron =
        "0 " + std::to_string(hour) + " * * " + kDays.at(experiment.position % kDays.size());
    return manifestOf(chaos::kChaosSchedules, app, experiment,
                      {{"schedule", cron},
                       {"startingDeadlineSeconds", 600},
                       {"cooldownSeconds", kCooldownSeconds},
                       {"experiment", experiment.spec}});
}

}  // namespace cli::suite
