// Wires up the operator: creates its watches and maps their changes to reconciles.
//
//   reconcile::Operator parts(manager, {.namespaces = {"shop-ns"}});
//   return manager.run();
//
// Gateway API kinds are watched only once an app needs them and the cluster has them. Construct the
// Operator before the manager's run(), and keep it alive until run() returns.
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
    std::vector<std::string> namespaces;  // empty for all namespaces
    int workers = 4;
    bool chaosRuns = false;   // watch chaos runs, whose CRD must be installed
    bool secrets = false;     // watch Secrets, so that their changes reach the pods
    bool nodeLeases = false;  // watch node Leases, to mark a lost node's pods as not ready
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
    Reconciler::EnvironmentOrOutcome look(const api::ScalableApp& app, std::stop_token stop);
    void watchChaos(runtime::Manager& manager, const std::string& namespace_);
    void watchNodeLeases(runtime::Manager& manager);
    void findMissingSecrets(const std::stop_token& stop);
    // Starts watching the Gateway API kinds, which may be installed after the process has started.
    void watchGatewayApi(runtime::Manager& manager);
    bool gatewaysSeen(const std::string& namespace_) const;
    std::vector<const runtime::Store*> watchConfig(runtime::Manager& manager,
                                                   const kube::ResourceType& type,
                                                   const ConfigWatch::Users& users);

    std::vector<std::string> namespaces_;  // an empty name means all namespaces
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
