// A fixture that drives a ModelCluster (model/README.md) in lockstep: one plan, then one step of
// every pod. Pods are thus ready one step after their creation, and gone one step after deletion.
//
// Between steps a test may change `seen`, from which the next plan is made. The model never changes
// an object that the test adds. Only the conditions of the status are copied back to `app`.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "plan/plan.h"

namespace model_test {
class ModelCluster;
}

namespace plan_test {

class Simulation {
  public:
    explicit Simulation(api::ScalableApp first);
    Simulation(Simulation&&) noexcept;
    Simulation& operator=(Simulation&&) noexcept;
    ~Simulation();

    void spec(const api::ScalableApp& next);
    // Runs one plan and one step of every pod. Returns false if nothing changed.
    bool step();
    // Steps until nothing changes; fails the test after thirty.
    void settle();

    base::Json* find(const std::string& kind, const std::string& name);
    bool has(const std::string& kind, const std::string& name) {
        return find(kind, name) != nullptr;
    }
    // Returns the non-terminating pods that the model made for a tier or workload, oldest first.
    std::vector<base::Json*> pods(const std::string& group);
    int64_t available(const std::string& tier) const;
    std::vector<std::string> names(const std::string& kind) const;

    // These functions forward to ModelCluster.
    void addSecret(const std::string& name);
    void breakPods(const std::string& group);
    void holdNewPods(const std::string& group);
    void mendPods(const std::string& group);
    void silence(const std::string& group);

    void pass(std::chrono::seconds time) { seen.now += time; }

    plan::Observed seen;
    plan::Plan last;
    api::ScalableApp app;

  private:
    std::unique_ptr<model_test::ModelCluster> model_;
};

std::string nameOfObject(const base::Json& object);

}  // namespace plan_test
