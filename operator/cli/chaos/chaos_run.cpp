#include "cli/chaos/chaos_run.h"

#include <algorithm>
#include <iostream>
#include <vector>

#include "api/condition.h"
#include "api/object.h"
#include "chaos/controller/experiment_reconciler.h"
#include "chaos/model/experiment_status.h"
#include "chaos/model/kinds.h"
#include "chaos/model/restore.h"
#include "chaos/report/report.h"
#include "chaos/report/series.h"
#include "cli/common/deployers.h"
#include "cli/common/token.h"

namespace cli {
namespace {

using base::Json;
using chaos::kChaosExperiments;
using chaos::kChaosRuns;

// Looks until a chaos controller that has seen nothing is one that is not there.
constexpr int kPatience = 30;

bool resilient(const Json& run) {
    return api::statusIn<chaos::run::Status>(run).verdict == chaos::run::Verdict::Resilient;
}

// The runs of one generation of an experiment, as far as they were followed.
class RunsOf {
  public:
    RunsOf(const ChaosCluster& cluster, Json experiment, const Globals& globals)
        : cluster_(cluster),
          experiment_(std::move(experiment)),
          ordinals_(chaos::ordinals(experiment_)),
          globals_(globals) {}

    std::string first() const { return chaos::runName(experiment_, ordinals_.front()); }

    int followAll() {
        for (auto ordinal : ordinals_) {
            auto name = chaos::runName(experiment_, ordinal);
            if (auto created = awaitRun(cluster_, experiment_, name); !created) {
                report();
                return complain(created.error().message, kFailed);
            }
            introduce(ordinal, name);
            auto run = follow(cluster_, name, talks() ? &std::cout : nullptr);
            if (!run) {
                report();
                return refuseChaos("ChaosRun " + cluster_.namespace_ + "/" + name, run.error());
            }
            runs_.push_back(std::move(*run));
        }
        if (ordinals_.size() == 1) {
            return judged(runs_.front(), globals_);
        }
        report();
        return std::all_of(runs_.begin(), runs_.end(), resilient) ? kOk : kFailed;
    }

  private:
    bool talks() const { return globals_.output == "text"; }

    void introduce(int64_t ordinal, const std::string& name) const {
        if (!talks() || ordinals_.size() == 1) {
            return;
        }
        auto which = ordinal == 0 ? std::string("control run")
                                  : "run " + std::to_string(ordinal) + " of " +
                                        std::to_string(ordinals_.back());
        std::cout << (runs_.empty() ? "" : "\n") << which << ": " << name << std::endl;
    }

    void report() const {
        if (ordinals_.size() == 1) {
            return;
        }
        auto document = chaos::report::seriesDocument(experiment_, runs_);
        std::cout << (talks() ? "\n" + chaos::report::seriesText(document)
                              : render(document, globals_.output));
    }

    const ChaosCluster& cluster_;
    Json experiment_;
    std::vector<int64_t> ordinals_;
    const Globals& globals_;
    std::vector<Json> runs_;
};

}  // namespace

int runExperiment(const ChaosCluster& cluster, Json experiment, const Globals& globals,
                  bool noWait) {
    const auto name = base::textAt(experiment, "/metadata/name");
    if (const auto tool = gitOpsToolIn(
            readManagedFields(cluster.client, {cluster.namespace_, name}, kChaosExperiments));
        !tool.empty()) {
        std::cerr
            << "note: " << tool << " deploys the experiment " << name
            << ", and can undo this command's `runToken`, which starts it again: commit a new "
               "`runToken` instead, or run a copy under another name.\n";
    }
    auto applied = startExperiment(cluster, std::move(experiment));
    if (!applied) {
        return complain(applied.error().str(), kFailed);
    }
    RunsOf runs(cluster, (*applied)->json(), globals);
    if (noWait) {
        std::cout << (globals.output == "text"
                          ? runs.first() + "\n"
                          : render({{"run", runs.first()}, {"namespace", cluster.namespace_}},
                                   globals.output));
        return kOk;
    }
    return runs.followAll();
}

kube::ApiResult<kube::ObjectPtr> startExperiment(const ChaosCluster& cluster, Json experiment) {
    experiment["metadata"]["namespace"] = cluster.namespace_;
    experiment["spec"]["runToken"] = freshToken();
    return cluster.client.apply(kChaosExperiments, experiment, {});
}

base::Status awaitRun(const ChaosCluster& cluster, const Json& experiment,
                      const std::string& name) {
    const kube::ObjectKey key{cluster.namespace_, base::textAt(experiment, "/metadata/name")};
    const auto generation = base::intAt(experiment, "/metadata/generation").value_or(1);
    std::string why = "is the chaos controller installed (chaos.enabled)?";
    for (int unseen = 0; unseen < kPatience; cluster.pause()) {
        // Read first, so that "no run will come" is never newer than the look at the run.
        auto now = cluster.client.get(kChaosExperiments, key, {});
        auto run = cluster.client.get(kChaosRuns, {key.namespace_, name}, {});
        if (run && api::isControlledBy((*run)->json(), experiment)) {
            return {};
        }
        if (!now && !now.error().transient()) {
            return base::fail("ChaosExperiment " + key.str() + ": " + now.error().str());
        }
        if (!now) {
            continue;
        }
        auto outlook = outlookOf((*now)->json(), generation);
        if (outlook.coming == Coming::Never) {
            return base::fail("there will be no ChaosRun " + name + ": " + outlook.why);
        }
        unseen += outlook.coming == Coming::NobodySaw ? 1 : 0;
        why = outlook.why.empty() ? why : outlook.why;
    }
    return base::fail("no ChaosRun " + cluster.namespace_ + "/" + name + " appeared: " + why);
}

kube::ApiResult<Json> follow(const ChaosCluster& cluster, const std::string& name,
                             std::ostream* progress) {
    size_t told = 0;
    for (;; cluster.pause()) {
        auto got = cluster.client.get(kChaosRuns, {cluster.namespace_, name}, {});
        if (!got && !got.error().transient()) {
            return std::unexpected(got.error());
        }
        if (!got) {
            continue;
        }
        auto run = (*got)->json();
        const auto status = api::statusIn<chaos::run::Status>(run);
        for (; told < status.timeline.size() && progress != nullptr; ++told) {
            const auto& [time, what] = status.timeline[told];
            *progress << base::formatMicroTime(time).substr(11, 8) << "  " << what << std::endl;
        }
        if (status.isDone()) {
            return run;
        }
    }
}

int judged(const Json& run, const Globals& globals) {
    auto document = chaos::report::document(run);
    if (globals.output != "text") {
        std::cout << render(document, globals.output);
    } else {
        document.erase("timeline");  // told as it happened
        std::cout << '\n' << chaos::report::text(document);
    }
    return resilient(run) ? kOk : kFailed;
}

int refuseChaos(const std::string& what, const kube::ApiError& error) {
    if (error.is(kube::ErrorKind::NotFound)) {
        return complain("there is no " + what + ": see kubectl scalableapp chaos list", kFailed);
    }
    return complain(what + ": " + error.str(), kFailed);
}

Outlook outlookOf(const Json& experiment, int64_t generation) {
    auto now = base::intAt(experiment, "/metadata/generation").value_or(0);
    if (now != generation) {
        return {Coming::Never, "the experiment was changed or started again meanwhile"};
    }
    const auto status = api::statusIn<chaos::ExperimentStatus>(experiment);
    if (status.observedGeneration != generation) {
        return {Coming::NobodySaw, ""};
    }
    for (const auto& one : status.conditions) {
        if (one.type == "Complete" && one.reason == chaos::kNameTaken) {
            return {Coming::NobodySaw, one.message};
        }
        bool over = one.status == api::kTrue || one.reason == chaos::kSeriesAborted ||
                    one.reason == chaos::kRestored;
        if (one.type == "Complete" && one.observedGeneration == generation && over) {
            return {Coming::Never, "its runs ended with " + one.reason +
                                       (one.message.empty() ? "" : ": " + one.message)};
        }
    }
    return {};
}

}  // namespace cli
