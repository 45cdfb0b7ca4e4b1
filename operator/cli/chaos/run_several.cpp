#include "cli/chaos/run_several.h"

#include <algorithm>
#include <iostream>
#include <set>
#include <utility>

#include "base/clock.h"
#include "base/text.h"
#include "chaos/controller/experiment_reconciler.h"
#include "chaos/model/kinds.h"
#include "cli/chaos/suite/formats.h"
#include "cli/chaos/suite/observe.h"
#include "cli/chaos/suite/runner.h"

namespace cli {
namespace {

suite::Experiment scorecardEntry(const base::Json& experiment, const std::string& name) {
    return {.name = name,
            .action = base::textAt(experiment, "/spec/fault/type") + " of " +
                      base::textAt(experiment, "/spec/app"),
            .spec = {}};
}

std::string distinctValues(const std::vector<base::Json>& experiments, const char* pointer) {
    std::vector<std::string> values;
    for (const auto& experiment : experiments) {
        if (auto value = base::textAt(experiment, pointer); !std::ranges::contains(values, value)) {
            values.push_back(std::move(value));
        }
    }
    return base::join(values, ", ");
}

// Runs the experiment and adds a scorecard row for each run. An error ends the experiment.
base::Status addRunsOf(const ChaosCluster& cluster, const base::Json& experiment,
                       suite::Scorecard& card) {
    const auto applied = startExperiment(cluster, experiment);
    if (!applied) {
        return base::fail(applied.error().str());
    }
    const auto stored = (*applied)->json();
    const auto ordinals = chaos::ordinals(stored);
    for (const auto ordinal : ordinals) {
        const auto name = chaos::runName(stored, ordinal);
        if (auto created = awaitRun(cluster, stored, name); !created) {
            return created;
        }
        const auto finished = follow(cluster, name, &std::cerr);
        if (!finished) {
            return base::fail("ChaosRun " + name + ": " + finished.error().str());
        }
        const auto title = ordinals.size() == 1 ? base::textAt(stored, "/metadata/name") : name;
        auto& added =
            card.rows.emplace_back(suite::rowOfRun(scorecardEntry(stored, title), *finished));
        // The user chose this experiment explicitly, so a refused run must not count as a pass.
        if (added.outcome == suite::Outcome::Skipped) {
            added.outcome = suite::Outcome::Inconclusive;
        }
        card.stopped = suite::whyStopAfter(*finished);
        if (!card.stopped.empty()) {
            break;
        }
        if (ordinal == 0 && added.outcome != suite::Outcome::Resilient) {
            break;  // run 0 is the control run without a fault; if it fails, skip the others
        }
    }
    return {};
}

}  // namespace

base::Status checkExperiments(kube::Client& dryRun, const std::vector<base::Json>& experiments) {
    std::set<std::string> names;
    for (const auto& experiment : experiments) {
        const auto name = "ChaosExperiment " + base::textAt(experiment, "/metadata/namespace") +
                          "/" + base::textAt(experiment, "/metadata/name");
        if (!names.insert(name).second) {
            return base::fail(name + " is in the file twice: rename one");
        }
        if (const auto tried = dryRun.apply(chaos::kChaosExperiments, experiment, {}); !tried) {
            return base::fail(name + ": " + tried.error().str());
        }
    }
    return {};
}

int runInOrder(const ChaosCluster& cluster, const std::vector<base::Json>& experiments,
               const std::string& output) {
    suite::Scorecard card{.namespace_ = distinctValues(experiments, "/metadata/namespace"),
                          .app = distinctValues(experiments, "/spec/app"),
                          .startedAt = base::formatTime(base::systemClock().wall())};
    for (size_t i = 0; i < experiments.size(); ++i) {
        const auto& experiment = experiments[i];
        const auto entry = scorecardEntry(experiment, base::textAt(experiment, "/metadata/name"));
        if (!card.stopped.empty()) {
            card.rows.push_back(suite::skippedRow(entry, {"Stopped", card.stopped}));
            continue;
        }
        std::cerr << "[" << i + 1 << "/" << experiments.size() << "] " << entry.name << std::endl;
        const ChaosCluster there{cluster.client, base::textAt(experiment, "/metadata/namespace"),
                                 cluster.pause};
        // Waits for the recovery from the previous fault. If the application does not recover, the
        // next run reports that.
        if (i > 0) {
            static_cast<void>(suite::awaitReady(there, base::textAt(experiment, "/spec/app"),
                                                suite::Options().readyTimeoutSeconds, std::cerr));
        }
        if (const auto ran = addRunsOf(there, experiment, card); !ran) {
            card.stopped = ran.error().message;
            card.rows.push_back({.name = entry.name,
                                 .action = entry.action,
                                 .outcome = suite::Outcome::Inconclusive,
                                 .reason = "NoResult",
                                 .details = {card.stopped}});
        }
    }
    std::cout << suite::scorecardAs(card, output);
    return suite::verdictOf(card) == suite::Outcome::Resilient ? kOk : kFailed;
}

}  // namespace cli
