#include "cli/adopt/adoption.h"

#include <algorithm>
#include <set>

#include "api/object.h"
#include "cli/adopt/draft.h"
#include "cli/adopt/pod.h"
#include "cli/adopt/tools.h"
#include "cli/adopt/way_in.h"
#include "plan/plan.h"
#include "plan/pod/web_pods.h"

namespace cli::adopt {
namespace {

using base::Json;

// Who would make anew, or change back, what goes over; empty: nobody.
std::string masterOf(const Json& object) {
    const auto owner = api::controllerOf(object);
    if (owner.kind.empty()) {
        return "";
    }
    return base::textAt(object, "/kind") + " \"" + nameOf(object) + "\" belongs to " +
           std::string(owner.kind) + " \"" + std::string(owner.name) +
           "\", which would recreate it: remove it from there first";
}

std::string imageOf(const Running& running, const std::string& container) {
    for (const auto& one : base::arrayAt(running.deployment, "/spec/template/spec/containers")) {
        if (base::textAt(one, "/name") == container) {
            return base::textAt(one, "/image");
        }
    }
    return "";
}

void putLabels(const Json& deployment, Draft& draft) {
    auto labels = Json::object();
    for (const auto& [name, value] : mapAt(deployment, "/metadata/labels").items()) {
        if (!isOfTool(name)) {
            labels[name] = value;
        }
    }
    if (!labels.empty()) {
        draft.put("/metadata/labels", labels);
    }
}

void tellOfRollouts(const Json& deployment, Draft& draft) {
    if (auto deadline = base::intAt(deployment, "/spec/progressDeadlineSeconds")) {
        if (*deadline != draft.app().progressDeadlineSeconds) {
            draft.put("/spec/progressDeadlineSeconds", *deadline);
        }
    }
    if (base::textAt(deployment, "/spec/strategy/type") == "Recreate") {
        draft.note(
            "`strategy: Recreate`: old and new pods run at the same time, now and at each release; "
            "continue only if the program and its volumes allow that");
    }
    if (auto seconds = base::intAt(deployment, "/spec/minReadySeconds").value_or(0)) {
        draft.note("`minReadySeconds: " + std::to_string(seconds) +
                   "`: a pod counts as soon as it is ready");
    }
    if (base::boolAt(deployment, "/spec/paused") == true) {
        draft.note("`paused`: the new pods are rolled out at once");
    }
    for (const auto& [name, value] : mapAt(deployment, "/metadata/annotations").items()) {
        if (!isOfTool(name)) {
            draft.note("annotation " + name + " of the Deployment");
        }
    }
}

void tellOfBudgets(const Running& running, Draft& draft) {
    for (const auto* budget : budgetsOf(running)) {
        draft.note("PodDisruptionBudget \"" + nameOf(*budget) +
                   "\": the operator's own lets a quarter of the pods be evicted at a time");
    }
}

// Other Services find the new pods by the labels that these have kept, and their ports by name.
void tellOfServices(const Running& running, const Json* taken, Draft& draft) {
    auto pod = plan::webTemplate(draft.app(), "");
    if (!pod) {
        return;
    }
    std::set<std::string> ports;
    for (const auto& port : base::arrayAt(*pod, "/spec/containers/0/ports")) {
        ports.insert(port.at("name").get<std::string>());
    }
    for (const auto* service : servicesOf(running)) {
        if (service == taken) {
            continue;
        }
        std::string name = "Service \"" + nameOf(*service) + "\"";
        if (!selects(service->at("spec").at("selector"), pod->at("metadata").at("labels"))) {
            draft.note(name +
                       " selects none of the new pods: change its selector to labels that "
                       "they have");
            continue;
        }
        for (const auto& port : base::arrayAt(*service, "/spec/ports")) {
            auto target = base::stringAt(port, "/targetPort");
            if (target && !ports.contains(*target)) {
                draft.note(name + " leads to port \"" + *target +
                           "\", which the new pods do not have: point it to \"" + plan::kWebPort +
                           "\" if that is meant");
            }
        }
    }
}

}  // namespace

base::Result<Adoption> adoptionOf(const Running& running, const std::string& name) {
    auto entrance = entranceOf(running);
    auto wanted = !name.empty()                 ? name
                  : entrance.service == nullptr ? nameOf(running.deployment)
                                                : nameOf(*entrance.service);
    const auto* taken = entrance.service;
    if (taken != nullptr && nameOf(*taken) != wanted) {
        taken = nullptr;
    }
    for (const auto* object : {&running.deployment, taken}) {
        if (auto master = object == nullptr ? "" : masterOf(*object); !master.empty()) {
            return base::fail(master);
        }
    }
    Draft draft(base::textAt(running.deployment, "/metadata/namespace"), wanted,
                imageOf(running, entrance.container));
    if (!draft.problem().empty()) {
        return base::fail(draft.problem() + "; choose another name with --name");
    }
    putLabels(running.deployment, draft);
    putPods(running.deployment.at("spec").at("template"), entrance, draft);
    bool ownCount = putCount(running, draft);
    const auto* ingress = taken == nullptr ? nullptr : putWayIn(running, *taken, draft);
    tellOfRollouts(running.deployment, draft);
    tellOfBudgets(running, draft);
    tellOfServices(running, taken, draft);
    auto refusals = plan::objectsOf(draft.app()).refusals;
    if (!refusals.empty()) {
        return base::fail(refusals.front());
    }
    return Adoption{.manifest = draft.manifest(),
                    .notes = draft.notes(),
                    .steps = stepsOf(running, {.app = draft.app(),
                                               .service = taken,
                                               .ingress = ingress,
                                               .keepsAutoscaler = !ownCount})};
}

}  // namespace cli::adopt
