// A cluster whose controllers and database member act one small step at a time, and of which the
// operator sees each kind of object late.
//
//   ModelCluster cluster(R"({"web": {"image": "shop:1"}, "database": {"replicas": 0}})");
//   cluster.settle();
//   cluster.edit(R"({"web": {"image": "shop:2"}})");
//   while (cluster.stepAtRandom(random)) {}
#pragma once

#include <functional>
#include <map>
#include <random>
#include <string>
#include <vector>

#include "plan/plan.h"

namespace database_test {

class ModelCluster {
  public:
    explicit ModelCluster(const std::string& spec);

    void edit(const std::string& patch);
    // As the plugin does it. The operator sees that Deployment at once.
    void restart(const std::string& deployment);

    // Each returns false once nothing is left to do.
    bool stepAtRandom(std::mt19937& random);
    bool stepEverything();
    void settle();

    const api::ScalableApp& app() const { return app_; }
    const base::Json& status() const { return status_; }
    bool isReady() const;
    plan::Observed observe() const;
    // The ReplicaSets that web pods and workers really have, with "unready" if one of the pods is.
    std::vector<std::string> runningTemplates() const;

    std::function<void()> afterEachPlan = [] {};

  private:
    using Objects = std::map<std::string, base::Json>;  // by name

    bool reconcile();
    void apply(const base::Json& intent);
    void remove(const std::string& kind, const std::string& name);
    std::vector<std::function<bool()>> actors();
    bool see(const std::string& kind);

    base::Json* currentReplicaSet(const base::Json& deployment);
    std::vector<base::Json*> podsOfDeployment(const base::Json& deployment);
    bool syncReplicaSet(base::Json& deployment);
    bool syncStatus(base::Json& deployment);
    bool syncPods(base::Json& deployment);
    bool syncStatefulSet(base::Json& set);
    bool answerAsMember();
    bool promoteCanary();
    base::Json& addChild(const base::Json& owner, const std::string& kind, const std::string& name,
                         base::Json object);

    base::Json spec_ = base::Json::object();
    api::ScalableApp app_;
    base::Json status_ = base::Json::object();
    std::map<std::string, Objects> real_;  // by kind
    std::map<std::string, Objects> seen_;
    base::Json settings_;  // Patroni's
    base::Json tags_ = {{"guard", {{"step", "Disarmed"}}}};
    bool hasNews_ = true;  // for the operator, since its last plan
    int64_t created_ = 0;
};

}  // namespace database_test
