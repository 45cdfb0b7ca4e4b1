#include "plan/simulation.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <utility>

#include "plan/common/children.h"
#include "plan/model/model_cluster.h"
#include "plan/objects.h"

namespace plan_test {

using base::Json;

std::string nameOfObject(const Json& object) {
    return base::textAt(object, "/metadata/name");
}

Simulation::Simulation(api::ScalableApp first)
    : seen{.children = {}, .now = clockStart()},
      app(std::move(first)),
      model_(std::make_unique<model_test::ModelCluster>()) {
    // A test stands for the load by setting the count of a Deployment.
    model_->loadNeedsEveryPod = true;
}

Simulation::Simulation(Simulation&&) noexcept = default;
Simulation& Simulation::operator=(Simulation&&) noexcept = default;
Simulation::~Simulation() = default;

void Simulation::spec(const api::ScalableApp& next) {
    auto conditions = app.status.conditions;
    auto generation = app.generation + 1;
    app = next;
    app.status.conditions = conditions;
    app.generation = generation;
}

Json* Simulation::find(const std::string& kind, const std::string& name) {
    return plan_test::find(seen, kind, name);
}

std::vector<Json*> Simulation::pods(const std::string& group) {
    std::vector<Json*> out;
    for (auto& child : seen.children) {
        const auto* pod = base::viewAt(child, "/kind") == "Pod"
                              ? model_->find("Pod", nameOfObject(child))
                              : nullptr;
        if (pod != nullptr && !pod->isHandMade && !pod->terminating && pod->isInAnyOf({group})) {
            out.push_back(&child);
        }
    }
    return out;
}

void Simulation::addSecret(const std::string& name) {
    model_->addSecret(name);
}

void Simulation::breakPods(const std::string& group) {
    model_->breakPods(group);
}

void Simulation::holdNewPods(const std::string& group) {
    model_->holdNewPods(group);
}

void Simulation::mendPods(const std::string& group) {
    model_->mendPods(group);
}

void Simulation::silence(const std::string& group) {
    model_->silence(group);
}

bool Simulation::step() {
    const auto conditions = app.status.conditions;
    last = plan::planApp(app, seen);
    remember(app, last);
    const bool wrote = model_->follow(app, last, seen);
    EXPECT_EQ(model_->refusal(), "");
    return wrote || app.status.conditions != conditions;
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
            out.push_back(nameOfObject(child));
        }
    }
    std::sort(out.begin(), out.end());
    return out;
}

}  // namespace plan_test
