#include "plan/simulation.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "plan/common/children.h"
#include "plan/diff.h"
#include "plan/kubernetes.h"
#include "plan/objects.h"

namespace plan_test {
namespace {

using base::Json;

std::string nameOf(const Json& object) {
    return base::stringAt(object, "/metadata/name").value_or("");
}

}  // namespace

Simulation::Simulation(const api::ScalableApp& first)
    : seen{.children = {}, .now = clockStart()}, app(first) {}

void Simulation::spec(const api::ScalableApp& next) {
    auto conditions = app.conditions;
    auto generation = app.generation + 1;
    app = next;
    app.conditions = conditions;
    app.generation = generation;
}

Json* Simulation::find(const std::string& kind, const std::string& name) {
    return plan_test::find(seen, kind, name);
}

void Simulation::apply(const plan::Plan& plan) {
    for (const auto& intent : plan.intents) {
        auto* there = find(intent.object["kind"], nameOf(intent.object));
        if (there == nullptr) {
            const auto uid = base::textAt(intent.object, "/kind") + "-" + nameOf(intent.object);
            auto& made = seen.children.emplace_back(kubernetes::created(intent.object, uid));
            if (made["kind"] == "Deployment") {
                made["metadata"]["annotations"][kubernetes::kRevision] = "1";
                const auto name = nameOf(made) + "-1";
                seen.children.push_back(
                    kubernetes::created(kubernetes::replicaSetOf(made, name, 1), name + "-uid"));
            }
        } else if (plan::differs(intent.object, *there)) {
            *there = kubernetes::applied(intent.object, *there);
        }
    }
    for (const auto& removal : plan.removals) {
        std::erase_if(seen.children, [&](const Json& child) {
            bool owned = false;
            for (const auto& owner : base::arrayAt(child, "/metadata/ownerReferences")) {
                owned = owned || owner.value("uid", "") == removal.uid;
            }
            return owned || (child["kind"] == removal.kind && nameOf(child) == removal.name);
        });
    }
    for (const auto& scale : plan.scales) {
        (*find(scale.kind, scale.name))["spec"]["replicas"] = scale.replicas;
    }
}

void Simulation::followSpec(Json& deployment) {
    auto& count = deployment["spec"]["replicas"];
    if (const auto* scaler = find("HorizontalPodAutoscaler", nameOf(deployment))) {
        count = kubernetes::autoscaledReplicas(*scaler, deployment, count.get<int64_t>());
    }
    bool changed = base::intAt(deployment, "/status/observedGeneration").value_or(0) <
                   deployment["metadata"]["generation"].get<int64_t>();
    if (changed && deployment.contains("status")) {
        // The rollout begins: the old pods serve, none of the new revision is there yet.
        deployment["status"]["observedGeneration"] = deployment["metadata"]["generation"];
        deployment["status"]["updatedReplicas"] = 0;
        return;
    }
    bool broken = std::find(broken_.begin(), broken_.end(), nameOf(deployment)) != broken_.end();
    auto wanted = deployment["spec"]["replicas"].get<int64_t>();
    auto before = base::intAt(deployment, "/status/replicas").value_or(0);
    auto ready = broken ? 0 : std::min(wanted, before);
    deployment["status"] = kubernetes::deploymentStatus(
        deployment, {.all = wanted, .updated = wanted, .ready = ready}, seen.now);
}

bool Simulation::step() {
    auto before = seen.children;
    auto conditions = app.conditions;
    last = plan::planApp(app, seen);
    apply(last);
    remember(app, last);
    for (auto& child : seen.children) {
        if (child["kind"] == "Deployment") {
            followSpec(child);
        }
    }
    return seen.children != before || app.conditions != conditions;
}

void Simulation::settle() {
    for (int i = 0; i < 30; ++i) {
        if (!step()) {
            return;
        }
    }
    ADD_FAILURE() << "still changing after thirty steps: " << base::dumpJson(last.status);
}

int64_t Simulation::available(const std::string& tier) const {
    int64_t out = 0;
    for (const auto* child : plan::childrenOf(seen, tier)) {
        if ((*child)["kind"] == "Deployment") {
            out += base::intAt(*child, "/status/availableReplicas").value_or(0);
        }
    }
    return out;
}

std::vector<std::string> Simulation::names(const std::string& kind) const {
    std::vector<std::string> out;
    for (const auto& child : seen.children) {
        if (child["kind"] == kind) {
            out.push_back(nameOf(child));
        }
    }
    std::sort(out.begin(), out.end());
    return out;
}

}  // namespace plan_test
