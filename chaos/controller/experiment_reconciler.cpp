#include "chaos/controller/experiment_reconciler.h"

#include <algorithm>
#include <format>
#include <span>

#include "api/chaos.h"
#include "api/condition.h"
#include "api/object.h"
#include "base/json.h"
#include "base/text.h"
#include "chaos/controller/after_error.h"
#include "chaos/controller/run_labels.h"
#include "chaos/model/kinds.h"
#include "chaos/model/paused.h"
#include "chaos/report/baseline.h"
#include "chaos/report/findings.h"
#include "chaos/report/report.h"
#include "chaos/report/statistics.h"
#include "runtime/owner.h"

namespace chaos {
namespace {

using base::textAt;
using kube::ErrorKind;

int64_t generationOf(const base::Json& run) {
    return base::intAt(run, "/spec/generation").value_or(0);
}

bool isDone(const base::Json& run) {
    return api::statusIn<api::ChaosProgress>(run).isDone();
}

api::Part<Restore> restoreOfExperiment(const base::Json& experiment,
                                       const ExperimentStatus& stored) {
    return restoreOf(experiment, *stored.restored, stored.observedGeneration.has_value());
}

// Why no run of the generation follows after this one.
struct SeriesEnd {
    const char* reason;  // CamelCase
    std::string why;
};

std::optional<SeriesEnd> endsSeries(const base::Json& run, const run::Status& status) {
    if (!status.isDone()) {
        return std::nullopt;
    }
    if (auto harm = report::remainingHarm(run); !harm.empty()) {
        return SeriesEnd{"HarmRemains", std::move(harm)};
    }
    auto name = textAt(run, "/metadata/name");
    auto because = status.reasons.empty() ? "" : ": " + status.firstReason();
    if (!status.aborted.empty() || status.reason == run::kAborted) {
        return SeriesEnd{kSeriesAborted, std::format("run {} was ended early{}", name, because)};
    }
    if (base::boolAt(run, "/spec/withoutFault") == true &&
        status.verdict != run::Verdict::Resilient) {
        return SeriesEnd{"ControlFailed", std::format("control run {} is {} without any fault{}",
                                                      name, api::word(status.verdict), because)};
    }
    return std::nullopt;
}

// Later runs are greater: by generation, then by their number in it.
auto orderOf(const base::Json& run) {
    return std::pair(generationOf(run), base::intAt(run, "/spec/ordinal").value_or(1));
}

const base::Json* named(const std::vector<base::Json>& runs, const std::string& name) {
    auto found = std::find_if(runs.begin(), runs.end(), [&](const base::Json& run) {
        return textAt(run, "/metadata/name") == name;
    });
    return found == runs.end() ? nullptr : &*found;
}

// Returns how many of the generation's runs the status records as started, or exist.
size_t startedOf(const base::Json& experiment, const ExperimentStatus& stored,
                 const std::vector<base::Json>& runs) {
    auto all = ordinals(experiment);
    bool current = stored.observedGeneration == base::intAt(experiment, "/metadata/generation");
    size_t started =
        current ? static_cast<size_t>(std::max<int64_t>(0, stored.startedRuns.value_or(1))) : 0;
    while (started < all.size() && named(runs, runName(experiment, all[started])) != nullptr) {
        ++started;
    }
    return started;
}

// Updates the accepted baseline in `status`, and compares any other generation with the baseline.
void judgeChange(const base::Json& experiment, const ExperimentStatus& stored,
                 const std::vector<base::Json>& runs, int64_t generation,
                 ExperimentStatus& status) {
    auto asked = textAt(experiment, "/metadata/annotations/scalableapp.dev~1accept");
    auto observed = stored.observedGeneration.value_or(0);
    status.accepted = stored.accepted;
    if (asked == std::to_string(generation)) {
        status.accepted = ExperimentBaseline{*status.statistics, generation};
    } else if (stored.statistics && asked == std::to_string(observed) &&
               stored.accepted->generation != observed) {
        // The spec was changed before the controller saw that its runs were accepted.
        status.accepted = ExperimentBaseline{*stored.statistics, observed};
    }
    if (!status.accepted) {
        return;
    }
    auto& accepted = status.accepted.edit();
    const auto present = report::experimentHash(experiment.value("spec", base::Json::object()));
    // The hash is empty if the accepted experiment is unknown. A retained run has the right hash
    // even after the default of a field has changed.
    auto& hash = accepted.experimentHash;
    if (accepted.generation == generation) {
        hash = present;
    }
    for (const auto& run : runs) {
        if (generationOf(run) == accepted.generation) {
            hash = report::experimentHash(run.at("spec"));
        }
    }
    if (accepted.generation != generation) {
        status.regression = report::regressionOf(accepted.statistics, *status.statistics,
                                                 hash.empty() || hash == present);
    }
}

// Returns the condition Complete. `last` is the generation's last started run, or null if a user
// deleted it. `open` is the number of runs that have not started.
api::Condition complete(const base::Json& experiment, const Restore& restore,
                        const base::Json* last, size_t started, size_t open) {
    const auto ofLast = last == nullptr ? run::Status() : api::statusIn<run::Status>(*last);
    auto end = last != nullptr && open > 0 ? endsSeries(*last, ofLast) : std::nullopt;
    bool done = last != nullptr && ofLast.isDone() && open == 0;
    auto generation = base::intAt(experiment, "/metadata/generation").value_or(0);
    api::Condition condition{.type = "Complete",
                             .status = done ? api::kTrue : api::kFalse,
                             .reason = done ? ofLast.reason : "Running",
                             .message = "",
                             .observedGeneration = generation,
                             .lastTransitionTime = ""};
    if (done) {
        constexpr size_t kMaxNotesBytes = 8192;
        const auto notes =
            report::notesAfterVerdict(ofLast.findings, report::caveatsOf(*last, ofLast));
        condition.message = ofLast.firstReason() + base::cutUtf8(notes, kMaxNotesBytes);
    } else if ((open > 0 || last == nullptr) && restore.holds) {
        condition.reason = kRestored;
        condition.message = restoredMessage(experiment, "chaosexperiment");
    } else if (last == nullptr && started > 0) {
        condition.reason = kSeriesAborted;
        condition.message =
            "the run of this generation was deleted; kubectl scalableapp chaos run starts it again";
    } else if (end) {
        condition.status = api::kTrue;
        condition.reason = end->reason;
        condition.message = end->why + "; " + std::to_string(open) +
                            " more runs of this generation are not started: kubectl scalableapp "
                            "chaos run, or another change of the spec, starts again";
    } else if (open > 0 && isPaused(experiment)) {
        condition.reason = "Paused";
        condition.message = std::string("no run is started while it is annotated ") +
                            kPauseAnnotation + ": remove the annotation to continue";
    }
    return condition;
}

}  // namespace

std::vector<int64_t> ordinals(const base::Json& experiment) {
    std::vector<int64_t> out;
    if (base::boolAt(experiment, "/spec/control").value_or(false)) {
        out.push_back(0);
    }
    auto count = base::intAt(experiment, "/spec/runs").value_or(1);
    for (int64_t i = 1; i <= count; ++i) {
        out.push_back(i);
    }
    return out;
}

std::string runName(const base::Json& experiment, int64_t ordinal) {
    auto name = textAt(experiment, "/metadata/name") + "-" +
                std::to_string(base::intAt(experiment, "/metadata/generation").value_or(1));
    // The letter: "a-1-2" would be the second generation of an experiment "a-1" as well.
    return ordinal == 1 ? name : name + "-r" + std::to_string(ordinal);
}

base::Result<base::Json> runOf(const base::Json& experiment, int64_t ordinal) {
    auto name = textAt(experiment, "/metadata/name");
    base::Json metadata{
        {"name", runName(experiment, ordinal)},
        {"namespace", textAt(experiment, "/metadata/namespace")},
        {"labels", runLabels(kExperimentLabel, name, textAt(experiment, "/spec/app"))}};
    base::Json spec{{"experiment", name},
                    {"generation", base::intAt(experiment, "/metadata/generation").value_or(1)}};
    if (const auto* asked = base::at(experiment, "/spec")) {
        spec.update(*asked);
    }
    spec.erase("runsHistoryLimit");  // of the experiment alone
    if (ordinal != 1) {
        spec["ordinal"] = ordinal;
    }
    if (ordinal == 0) {
        spec["withoutFault"] = true;
    }
    runtime::Owner owner{kChaosExperiments,
                         {textAt(experiment, "/metadata/namespace"), name},
                         textAt(experiment, "/metadata/uid")};
    return runtime::withController(owner, kChaosRuns,
                                   {{"apiVersion", kChaosRuns.apiVersion()},
                                    {"kind", kChaosRuns.kind},
                                    {"metadata", metadata},
                                    {"spec", spec}});
}

ExperimentStatus experimentStatus(const base::Json& experiment, const std::vector<base::Json>& runs,
                                  base::WallTime now, const std::string& conflictingRun) {
    const auto stored = api::statusIn<ExperimentStatus>(experiment);
    auto generation = base::intAt(experiment, "/metadata/generation").value_or(0);
    auto started = startedOf(experiment, stored, runs);
    ExperimentStatus status{.observedGeneration = generation,
                            .restored = restoreOfExperiment(experiment, stored),
                            .startedRuns = static_cast<int64_t>(started),
                            .conditions = stored.conditions};
    const base::Json* last = nullptr;
    const base::Json* judged = nullptr;
    std::vector<base::Json> current;
    for (const auto& run : runs) {
        const auto ofRun = api::statusIn<run::Status>(run);
        status.runs.add(ofRun.verdict);
        if (ofRun.verdict && (judged == nullptr || orderOf(run) > orderOf(*judged))) {
            judged = &run;
            status.lastVerdict = ofRun.verdict;
        }
        if (last == nullptr || orderOf(run) > orderOf(*last)) {
            last = &run;
            status.lastRun = textAt(run, "/metadata/name");
            status.lastPhase = ofRun.phase;
        }
        if (generationOf(run) == generation) {
            current.push_back(run);
        }
    }
    status.statistics = report::statistics(current);
    judgeChange(experiment, stored, runs, generation, status);
    auto all = ordinals(experiment);
    const auto* latest =
        started == 0 ? nullptr : named(runs, runName(experiment, all[started - 1]));
    auto open = all.size() - std::min(started, all.size());
    auto condition = complete(experiment, *status.restored, latest, started, open);
    if (!conflictingRun.empty()) {
        condition.reason = kNameTaken;
        condition.message = "ChaosRun " + conflictingRun +
                            " is not of this experiment, and has the name of its next run: wait "
                            "until it is gone, or kubectl delete chaosrun " +
                            conflictingRun;
    }
    api::setCondition(status.conditions, condition, now);
    return status;
}

ExperimentReconciler::ExperimentReconciler(kube::Client& client, EventSink events,
                                           const base::Clock& clock)
    : client_(client), events_(std::move(events)), clock_(clock) {}

std::optional<runtime::Outcome> ExperimentReconciler::start(const base::Json& experiment,
                                                            const ExperimentStatus& stored,
                                                            std::vector<base::Json>& runs,
                                                            std::string& conflictingRun,
                                                            const std::stop_token& stop) {
    auto all = ordinals(experiment);
    auto started = startedOf(experiment, stored, runs);
    if (started >= all.size() || isPaused(experiment) ||
        restoreOfExperiment(experiment, stored)->holds) {
        return std::nullopt;
    }
    if (started > 0) {
        const auto* before = named(runs, runName(experiment, all[started - 1]));
        // Deleted by people: they want no more of it. Still on its way: one after the other.
        if (before == nullptr || !isDone(*before) ||
            endsSeries(*before, api::statusIn<run::Status>(*before))) {
            return std::nullopt;
        }
    }
    auto name = runName(experiment, all[started]);
    auto run = runOf(experiment, all[started]);
    if (!run) {
        return runtime::Outcome::terminal(run.error().message);
    }
    auto created = client_.create(kChaosRuns, *run, stop);
    if (created) {
        runs.push_back((*created)->json());
        return std::nullopt;
    }
    if (created.error().is(ErrorKind::AlreadyExists)) {
        // Of a deleted experiment of the same name, which the garbage collector is about to take,
        // or of people's own making.
        conflictingRun = name;
        return std::nullopt;
    }
    return afterError(created.error());
}

kube::ApiResult<void> ExperimentReconciler::prune(const base::Json& experiment,
                                                  std::vector<base::Json>& runs,
                                                  const std::stop_token& stop) {
    auto generation = base::intAt(experiment, "/metadata/generation").value_or(0);
    std::vector<base::Json> earlier;
    std::copy_if(runs.begin(), runs.end(), std::back_inserter(earlier),
                 [&](const auto& run) { return generationOf(run) < generation && isDone(run); });
    std::sort(earlier.begin(), earlier.end(),
              [](const auto& a, const auto& b) { return orderOf(a) < orderOf(b); });
    auto kept =
        base::intAt(experiment, "/spec/runsHistoryLimit").value_or(api::kDefaultRunsHistory);
    auto excess = std::max<int64_t>(0, std::ssize(earlier) - kept);
    for (const auto& run : std::span(earlier).first(static_cast<size_t>(excess))) {
        auto uid = textAt(run, "/metadata/uid");
        kube::ObjectKey key{textAt(run, "/metadata/namespace"), textAt(run, "/metadata/name")};
        auto removed = client_.remove(kChaosRuns, key, uid, stop);
        if (!removed && !removed.error().is(ErrorKind::NotFound)) {
            return std::unexpected(removed.error());
        }
        std::erase_if(runs, [&](const auto& one) { return textAt(one, "/metadata/uid") == uid; });
    }
    return {};
}

runtime::Outcome ExperimentReconciler::reconcile(const kube::ObjectKey& key,
                                                 const runtime::ReconcileContext& context) {
    auto object = client_.get(kChaosExperiments, key, context.stop);
    if (!object) {
        return afterError(object.error());
    }
    if ((*object)->meta().deleting) {
        return runtime::Outcome::done();
    }
    auto experiment = (*object)->json();
    auto list = client_.list(kChaosRuns,
                             {.namespace_ = key.namespace_,
                              .labelSelector = std::string(kExperimentLabel) + "=" + key.name},
                             context.stop);
    if (!list) {
        return afterError(list.error());
    }
    std::vector<base::Json> runs;
    for (const auto& item : list->items) {
        auto run = item->json();
        if (api::controllerOf(run).uid == (*object)->meta().uid) {
            runs.push_back(std::move(run));
        }
    }
    const auto stored = api::statusIn<ExperimentStatus>(experiment);
    std::string conflictingRun;
    if (auto outcome = start(experiment, stored, runs, conflictingRun, context.stop)) {
        return *outcome;
    }
    if (auto pruned = prune(experiment, runs, context.stop); !pruned) {
        return afterError(pruned.error());
    }
    auto status = experimentStatus(experiment, runs, clock_.wall(), conflictingRun);
    auto outcome = conflictingRun.empty()
                       ? runtime::Outcome::done()
                       : runtime::Outcome::retry("ChaosRun " + conflictingRun + " is in the way");
    if (api::toJson(stored) == api::toJson(status)) {
        return outcome;
    }
    base::Json patch{{"metadata", {{"resourceVersion", (*object)->meta().resourceVersion}}},
                     {"status", api::toJson(status)}};
    auto written = client_.patch(kChaosExperiments, key, kube::PatchType::MergePatch, patch,
                                 context.stop, "status");
    if (!written) {
        return afterError(written.error());
    }
    reportEarlyEnd(experiment, stored, status);
    return outcome;
}

void ExperimentReconciler::reportEarlyEnd(const base::Json& experiment,
                                          const ExperimentStatus& stored,
                                          const ExperimentStatus& status) {
    const auto* known = api::findCondition(stored.conditions, "Complete");
    const auto* now = api::findCondition(status.conditions, "Complete");
    bool early = now != nullptr && now->status == api::kTrue &&
                 status.startedRuns < std::ssize(ordinals(experiment));
    if (!early || (known != nullptr && *known == *now)) {
        return;
    }
    events_({.regarding = {.apiVersion = kChaosExperiments.apiVersion(),
                           .kind = kChaosExperiments.kind,
                           .key = {textAt(experiment, "/metadata/namespace"),
                                   textAt(experiment, "/metadata/name")},
                           .uid = textAt(experiment, "/metadata/uid")},
             .type = runtime::EventType::Warning,
             .reason = now->reason,
             .action = "Chaos",
             .note = now->message});
}

}  // namespace chaos
