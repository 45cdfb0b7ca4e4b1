// The operator as a whole: which watches it needs, and how a change becomes a reconcile.
//
//   runtime::Manager manager(...);
//   reconcile::Operator parts(manager, {.namespaces = {"shop-ns"}});
//   return manager.run();
//
// Kinds of the Gateway API are watched from the moment an app asks for them and the cluster has
// them. Must outlive the manager's run(). Thread safety: the constructor only, before run().
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "reconcile/config_watch.h"
#include "reconcile/environment.h"
#include "reconcile/host_claims.h"
#include "reconcile/observe.h"
#include "reconcile/poller.h"
#include "reconcile/reconciler.h"
#include "reconcile/restart_turns.h"
#include "reconcile/standby.h"
#include "runtime/informer.h"
#include "runtime/manager.h"

namespace reconcile {

struct OperatorOptions {
    std::vector<std::string> namespaces;  // empty: all
    int workers = 4;
    bool chaosRuns = false;   // watched, to tell ChaosRunning: their definition is installed
    bool secrets = false;     // it may watch them, to have changed ones reach the pods
    bool nodeLeases = false;  // it may watch them, and patch the status of pods
    ExposureSettings exposure = {};
    size_t concurrentSafetyRestarts = kDefaultConcurrentRestarts;
};

class Operator {
  public:
    Operator(runtime::Manager& manager, const OperatorOptions& options);
    ~Operator();
    Operator(const Operator&) = delete;
    Operator& operator=(const Operator&) = delete;

  private:
    void wakeAll(const std::vector<kube::ObjectKey>& apps);
    void watchApps(runtime::Manager& manager, const std::string& namespace_);
    void watchChildren(runtime::Manager& manager, const kube::ResourceType& type,
                       const std::string& namespace_);
    Reconciler::EnvironmentOrOutcome look(const api::ScalableApp& app, const base::Json& object,
                                          std::stop_token stop);
    void watchChaos(runtime::Manager& manager, const std::string& namespace_);
    void watchNodeLeases(runtime::Manager& manager);
    void findMissingSecrets(const std::stop_token& stop);
    // Kinds that were not there when the process started.
    void watchGatewayApi(runtime::Manager& manager);
    bool gatewaysSeen(const std::string& namespace_) const;
    std::vector<const runtime::Store*> watchConfig(runtime::Manager& manager,
                                                   const kube::ResourceType& type,
                                                   const ConfigWatch::Users& users);

    std::vector<std::string> namespaces_;  // the empty one: all
    Observer observer_;
    Standby standby_;
    EnvironmentReader environment_;
    ConfigWatch config_;
    HostClaims hosts_;
    RestartTurns restartTurns_;
    Passwords passwords_;
    Poller poller_;
    Reconciler reconciler_;
    runtime::Controller& controller_;
    std::vector<const runtime::Informer*> gateways_;
};

}  // namespace reconcile
