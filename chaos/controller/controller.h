// The chaos controller as a whole. It sets up the watches and maps each change to a reconcile.
// Construct it before the manager's run(), and keep it alive until run() returns.
//
// The controller needs these RBAC permissions (no wildcard, no exec, no Secrets):
//   scalableapp.dev    chaosexperiments         get list watch
//   scalableapp.dev    chaosexperiments/status  patch
//   scalableapp.dev    chaosruns                create delete get list watch
//   scalableapp.dev    chaosschedules           get list watch
//   scalableapp.dev    chaosschedules/status    patch
//   scalableapp.dev    chaosruns/status         patch
//   scalableapp.dev    scalableapps             get
//   ""                 pods                     create delete get list
//   ""                 pods/log                 get
//   ""                 nodes                    get                 (cluster-wide: the zone label)
//   autoscaling        horizontalpodautoscalers list
//   apps               deployments              list
//   policy             poddisruptionbudgets     list
//   events.k8s.io      events                   create patch
//   coordination.k8s.io leases                  create get update   (in its own namespace)
// Optional faults need more. The member of run::Site that enables them is in parentheses:
//   ""                 pods                     patch               (containers)
//   ""                 pods/ephemeralcontainers patch               (freeze)
//   ""                 nodes                    list patch          (nodes)
//   ""                 pods/eviction            create              (nodes)
//   ""                 pods                     list                (power, cables: cluster-wide)
//   networking.k8s.io  networkpolicies          create delete get list  (networkPolicies)
//   ""                 pods                     delete get list     (operators, in their namespace)
//   coordination.k8s.io leases                  get                 (operators, in their namespace)
// With the admission plugin OwnerReferencesPermissionEnforcement, it also needs `update` on
// chaosexperiments/finalizers and chaosruns/finalizers. Otherwise it does not, because
// blockOwnerDeletion is false everywhere.
#pragma once

#include <string>
#include <vector>

#include "chaos/controller/experiment_reconciler.h"
#include "chaos/controller/power.h"
#include "chaos/controller/run_reconciler.h"
#include "chaos/controller/schedule_reconciler.h"
#include "chaos/controller/sweep_loop.h"
#include "chaos/controller/webhook.h"
#include "runtime/manager.h"

namespace chaos {

// The default number of threads that reconcile ChaosRuns. Most of them only wait, for the API
// server or for `powerCommand` or `networkCommand`. The work queue reserves an eighth of the
// threads for namespaces with no reconcile in progress. With fewer than eight threads none is
// reserved, so one namespace can block the others.
inline constexpr int kDefaultRunWorkers = 32;

struct ControllerOptions {
    std::vector<std::string> namespaces;  // empty for all namespaces
    std::string probeImage;
    int workers = kDefaultRunWorkers;
    run::Site site;
    std::string powerCommand;    // switches nodes off and on (power.h); empty for none
    std::string networkCommand;  // disconnects and reconnects nodes (power.h); empty for none
    std::string webhookSecret;   // the directory of the Secret with the webhook's URL, if any
};

class Controller {
  public:
    Controller(runtime::Manager& manager, const ControllerOptions& options);
    Controller(const Controller&) = delete;
    Controller& operator=(const Controller&) = delete;

  private:
    void watch(runtime::Manager& manager, const std::string& namespace_);

    ControllerOptions options_;
    DriverCommands switches_;
    ScheduleReconciler schedules_;
    ExperimentReconciler experiments_;
    RunReconciler runs_;
    WebhookReconciler webhook_;
    runtime::Controller& experimentController_;
    runtime::Controller& runController_;
    runtime::Controller& scheduleController_;
    runtime::Controller& webhookController_;
    SweepLoop sweep_;
};

}  // namespace chaos
