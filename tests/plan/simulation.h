// A fixture that drives a ModelCluster (model/README.md) in lockstep: one plan, then one step of every
// pod. So pods are ready one step after they were asked for, and gone one step after they were deleted.
//
//   Simulation cluster(app(...));
//   cluster.settle();
//   cluster.spec(app(...));                 // a person changes the spec
//   while (cluster.step()) { EXPECT_GE(cluster.available("web"), 4); }
//
// Between steps a test may change `seen`, from which the next plan is made. An object that it adds
// stays as it is, such as a pod that never ends. Of the status, only the conditions return to `app`.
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
    // False: nothing changed.
    bool step();
    // Steps until nothing changes; fails the test after thirty.
    void settle();

    base::Json* find(const std::string& kind, const std::string& name);
    bool has(const std::string& kind, const std::string& name) {
        return find(kind, name) != nullptr;
    }
    // Those of a tier or a workload that the model has made, and that do not terminate. Oldest first.
    std::vector<base::Json*> pods(const std::string& group);
    int64_t available(const std::string& tier) const;
    std::vector<std::string> names(const std::string& kind) const;

    // As in ModelCluster.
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
