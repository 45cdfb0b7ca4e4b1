// A simulated cluster for in-place pod resizing. It models how the Deployment controller, the
// ReplicaSet controller and the kubelets react to each write of the operator.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "plan/plan.h"

namespace plan_test {

class Resizing {
  public:
    explicit Resizing(const api::ScalableApp& app);

    // Runs one reconcile, which crashes after `writes` writes. Returns the number of writes made.
    size_t operate(std::optional<size_t> writes = std::nullopt);
    // Runs the controllers and kubelets once. Returns false if nothing changed.
    bool control();
    // Runs everything until nothing changes. Fails the test after fifty rounds.
    void settle();

    base::Json* find(const std::string& kind, const std::string& name);
    std::set<std::string> podNames() const;
    std::vector<const base::Json*> all(const std::string& kind) const;
    // Returns the distinct CPU requests of all pods, live ReplicaSets and Deployments.
    std::set<std::string> cpus() const;
    int64_t podsAwaitingResize() const;  // Counts the pods whose resize is still pending.

    api::ScalableApp app;
    plan::Observed seen;
    plan::Plan last;
    std::vector<plan::EventIntent> events;
    size_t writes = 0;  // The number of the operator's writes so far.
    // Pods that kubelets do not resize, by name prefix. The value is the reason of their
    // PodResizePending condition, or empty for no condition.
    std::map<std::string, std::string> kubelets;
    // If true, the Deployment controller sees the ReplicaSets of the previous round.
    bool lags = false;
    int rollouts = 0;

  private:
    size_t applyIntents(size_t most);
    size_t applyScales(size_t most);
    size_t applyPatches(size_t most);
    void lookAtDeployment(const std::string& name, const std::vector<base::Json>& sets);
    void makeSet(const std::string& deployment);
    void roll(const std::string& deployment, const std::string& set);
    void followSet(const std::string& name);
    void followPod(base::Json& pod) const;
    void makePod(const base::Json& set);

    std::vector<base::Json> setsBefore_;
    int made_ = 0;
};

}  // namespace plan_test
