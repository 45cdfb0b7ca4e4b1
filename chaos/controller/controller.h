// The chaos controller as a whole: which watches it needs, and how a change becomes a reconcile.
//
//   runtime::Manager manager(...);
//   chaos::Controller parts(manager, {.namespaces = {}, .probeImage = "scalableapp:0.1.0"});
//   return manager.run();
//
// Rights it needs (no wildcard, no exec, no Secrets), verbs in alphabetical order:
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
// What is only needed for faults that people allow (Site):
//   ""                 pods                     patch               (containers)
//   ""                 pods/ephemeralcontainers patch               (freeze)
//   ""                 nodes                    list patch          (nodes)
//   ""                 pods/eviction            create              (nodes)
//   ""                 pods                     list                (drivers: cluster-wide)
//   networking.k8s.io  networkpolicies          create delete get list  (networkPolicies)
//   ""                 pods                     delete get list     (operators, in their namespace)
//   coordination.k8s.io leases                  get                 (operators, theirs)
// Where the API server enforces OwnerReferencesPermissionEnforcement: chaosexperiments/finalizers
// and chaosruns/finalizers update (blockOwnerDeletion is false everywhere, so it is not needed
// otherwise).
//
// Must outlive the manager's run().
// Thread safety: the constructor only, before run().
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

// Nearly all of them wait for the API server or a driver. The queue keeps an eighth of a loop's
// workers for namespaces that have none, so a loop with fewer than eight can be blocked by one.
inline constexpr int kDefaultRunWorkers = 32;

struct ControllerOptions {
    std::vector<std::string> namespaces;  // empty: all
    std::string probeImage;
    int workers = kDefaultRunWorkers;
    run::Site site;
    std::string powerCommand;    // empty: no driver
    std::string networkCommand;  // empty: no driver
    std::string webhookSecret;   // a folder; empty: no webhook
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
