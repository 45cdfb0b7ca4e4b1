#include "chaos/controller/sweep.h"

#include "api/labels.h"
#include "api/status/chaos_progress.h"
#include "base/json.h"
#include "chaos/effects/freeze.h"
#include "chaos/effects/isolation.h"
#include "chaos/effects/node_mark.h"
#include "chaos/model/kinds.h"
#include "runtime/finalizer.h"

namespace chaos {
namespace {

using kube::ErrorKind;

// A chaos process lets go by itself before that (run/machine.h).
constexpr std::chrono::seconds kLetGoOverdue{90};
constexpr std::chrono::seconds kRunsOwnTurn{20};

std::pair<std::string, std::string> splitKey(const std::string& key) {
    auto slash = key.find('/');
    return slash == std::string::npos ? std::pair(std::string(), key)
                                      : std::pair(key.substr(0, slash), key.substr(slash + 1));
}

}  // namespace

Sweep::Sweep(kube::Client& client, const base::Clock& clock, Drivers drivers)
    : client_(client), clock_(clock), drivers_(drivers) {}

std::string Sweep::due(const SweepOptions& options, const std::string& namespace_,
                       const std::string& run, const std::string& uid, base::WallTime deadline,
                       const std::stop_token& stop) {
    if (options.all) {
        return "everything is aborted";
    }
    // A run takes its own fault back at the deadline: two at one switch would be one too many.
    if (clock_.wall() >= deadline + options.overdueBy.value_or(kRunsOwnTurn)) {
        return "its deadline is over";
    }
    if (options.overdueBy) {
        return "";
    }
    auto got = client_.get(kChaosRuns, {namespace_, run}, stop);
    if (!got) {
        // An API server that does not answer is no reason to believe that a run is gone.
        return got.error().is(ErrorKind::NotFound) ? "its run is gone" : "";
    }
    auto object = (*got)->json();
    if ((*got)->meta().uid != uid) {
        return "its run is gone";
    }
    if ((*got)->meta().deleting && !runtime::finalizersOf(object).has(kHeldFinalizer)) {
        return "its run is being deleted";
    }
    return api::statusIn<api::ChaosProgress>(object).isDone() ? "its run is over" : "";
}

std::string Sweep::switchOn(const std::string& node, const effects::Mark& mark,
                            const std::stop_token& stop) {
    auto on = [&](bool off, Power* driver, const std::string& byHand) -> std::string {
        if (!off) {
            return "";
        }
        if (driver == nullptr) {
            return byHand;
        }
        auto done = driver->set(node, true, stop);
        return done ? "" : ": " + done.error().message;
    };
    auto problem = on(mark.power, drivers_.power,
                      " may be without power and there is no driver here: switch it on by hand, or "
                      "start the chaos controller with --power-command");
    return problem.empty() ? on(mark.cable, drivers_.cable,
                                " may be cut off and there is no driver here: connect it by hand, "
                                "or start the chaos controller with --network-command")
                           : problem;
}

void Sweep::sweepNode(const SweepOptions& options, const kube::Object& item, Swept& out,
                      const std::stop_token& stop) {
    auto node = topology::parseNode(item.json());
    auto mark = effects::markOf(node);
    if (!mark) {
        out.problems.push_back("node " + node.name + ": annotation " + topology::kMarkAnnotation +
                               " cannot be read: restore spec.unschedulable and spec.taints "
                               "by hand and remove it");
        return;
    }
    auto [namespace_, run] = splitKey(mark->run);
    auto why = due(options, namespace_, run, mark->uid, mark->deadline, stop);
    if (why.empty()) {
        return;
    }
    if (auto problem = switchOn(node.name, *mark, stop); !problem.empty()) {
        out.problems.push_back("node " + node.name + problem);
        return;
    }
    auto patched = client_.patch(kNodes, {"", node.name}, kube::PatchType::MergePatch,
                                 effects::unmarkPatch(node, *mark), stop);
    if (patched) {
        out.reverted.push_back("node " + node.name + " of run " + mark->run + ": " + why);
    } else if (!patched.error().is(ErrorKind::NotFound) &&
               !patched.error().is(ErrorKind::Conflict)) {
        out.problems.push_back("node " + node.name + ": " + patched.error().str());
    }
}

void Sweep::sweepPolicy(const SweepOptions& options, const kube::Object& item, Swept& out,
                        const std::stop_token& stop) {
    const auto& meta = item.meta();
    auto json = item.json();
    base::WallTime deadline;
    const auto* annotations = base::at(json, "/metadata/annotations");
    if (annotations != nullptr) {
        auto text = annotations->value(effects::kDeadlineAnnotation, "");
        base::parseTime(text, deadline);
    }
    auto run = meta.labels.at(probes::kRunLabel);
    auto uid = meta.owners.empty() ? "" : meta.owners[0].uid;
    auto why = due(options, meta.key.namespace_, run, uid, deadline, stop);
    if (why.empty()) {
        return;
    }
    auto removed = client_.remove(kNetworkPolicies, meta.key, meta.uid, stop);
    if (removed) {
        out.reverted.push_back("networkpolicy " + meta.key.str() + ": " + why);
    } else if (!removed.error().is(ErrorKind::NotFound)) {
        out.problems.push_back("networkpolicy " + meta.key.str() + ": " + removed.error().str());
    }
}

void Sweep::sweepFrozenPod(const SweepOptions& options, const kube::Object& item, Swept& out,
                           const std::stop_token& stop) {
    const auto pod = topology::parsePod(item.json(), {});
    const auto step = effects::nextThawStep(pod, clock_.wall(), true);
    if (!step) {
        return;
    }
    const auto& freezer = *effects::lastFreezer(pod);
    const auto why = due(options, pod.namespace_, freezer.run, freezer.runUid, freezer.until, stop);
    if (why.empty()) {
        return;
    }
    const auto& key = item.meta().key;
    const auto record = [&](const auto& done, const char* what) {
        if (done) {
            out.reverted.push_back("frozen pod " + key.str() + what + why);
        } else if (!done.error().is(ErrorKind::NotFound)) {
            out.problems.push_back("frozen pod " + key.str() + ": " + done.error().str());
        }
    };
    if (const auto* add = std::get_if<run::AddInjector>(&*step)) {
        record(client_.patch(kPods, key, kube::PatchType::JsonPatch,
                             effects::injectorPatch(*add, options.thawImage), stop,
                             effects::kEphemeralContainers),
               " is being thawed: ");
    } else if (std::holds_alternative<run::KillPod>(*step)) {
        record(client_.remove(kPods, key, pod.uid, stop), " did not thaw, and is deleted: ");
    }
}

void Sweep::releaseRun(const SweepOptions& options, const kube::Object& item, Swept& out,
                       const std::stop_token& stop) {
    const auto& meta = item.meta();
    auto run = item.json();
    base::WallTime deletedAt;
    auto text = base::stringAt(run, "/metadata/deletionTimestamp").value_or("");
    bool deleted = base::parseTime(text, deletedAt);
    bool due = options.all ? deleted || out.problems.empty()
                           : deleted && clock_.wall() >= deletedAt + kLetGoOverdue;
    auto finalizers = runtime::finalizersOf(run);
    if (!due || !finalizers.has(kHeldFinalizer)) {
        return;
    }
    auto written = runtime::removeFinalizer(client_, kChaosRuns, finalizers, kHeldFinalizer, stop);
    if (written) {
        out.reverted.push_back("run " + meta.key.str() +
                               (deleted ? " was deleted, and is let go" : " holds nothing"));
    } else if (!written.error().is(ErrorKind::NotFound) &&
               !written.error().is(ErrorKind::Conflict)) {
        out.problems.push_back("run " + meta.key.str() + ": " + written.error().str());
    }
}

std::vector<SweepStep> Sweep::find(const SweepOptions& options, Swept& out,
                                   const std::stop_token& stop) {
    std::vector<SweepStep> steps;
    const auto listed = [&](bool wanted, const kube::ResourceType& type,
                            const kube::ListOptions& which) {
        auto list = wanted ? client_.list(type, which, stop)
                           : kube::ApiResult<kube::ObjectList>(kube::ObjectList());
        if (!list) {
            out.problems.push_back(type.plural + ": " + list.error().str());
        }
        return list ? std::move(list->items) : std::vector<kube::ObjectPtr>();
    };
    const auto add = [&](const std::string& namespace_, auto handle, const kube::ObjectPtr& item) {
        steps.push_back(
            {namespace_, [this, options, handle, item](Swept& swept, const std::stop_token& token) {
                 (this->*handle)(options, *item, swept, token);
             }});
    };
    const auto& where = options.namespace_;
    for (const auto& item : listed(options.nodes, kNodes,
                                   {.labelSelector = std::string(effects::kMarkLabel) + "=true"})) {
        const auto mark = effects::markOf(topology::parseNode(item->json()));
        add(mark ? splitKey(mark->run).first : "", &Sweep::sweepNode, item);
    }
    for (const auto& item : listed(options.policies, kNetworkPolicies,
                                   {.namespace_ = where, .labelSelector = probes::kRunLabel})) {
        add(item->meta().key.namespace_, &Sweep::sweepPolicy, item);
    }
    for (const auto& item : listed(!options.thawImage.empty(), kPods,
                                   {.namespace_ = where, .labelSelector = api::kAppLabel})) {
        if (!topology::parseInjection(item->json()).injectors.empty()) {
            add(item->meta().key.namespace_, &Sweep::sweepFrozenPod, item);
        }
    }
    for (const auto& item : listed(options.runs, kChaosRuns, {.namespace_ = where})) {
        if (runtime::finalizersOf(item->json()).has(kHeldFinalizer)) {
            add(item->meta().key.namespace_, &Sweep::releaseRun, item);
        }
    }
    return steps;
}

Swept Sweep::once(const SweepOptions& options, const std::stop_token& stop) {
    // The runs are listed last, because taking their faults back may change them.
    auto leftovers = options;
    leftovers.runs = false;
    auto runs = options;
    runs.nodes = runs.policies = false;
    runs.thawImage.clear();
    Swept out;
    for (const auto& part : {leftovers, runs}) {
        for (const auto& step : find(part, out, stop)) {
            step.take(out, stop);
        }
    }
    return out;
}

}  // namespace chaos
