// Runs a controller process: starts its parts in order, stops them in reverse, and serves probes
// and metrics.
//
//   runtime::Manager manager({.cluster = *kube::loadConfig({}), .name = "scalableapp-operator"});
//   auto& apps = manager.informer({.type = api types...});
//   auto& controller = manager.controller("scalableapp", {}, reconcile);
//   apps.onChange([&](auto& change, bool initial) { controller.enqueue(...); });
//   return manager.run();   // until SIGTERM, SIGINT or the loss of the lease
//
// The HTTP server (/healthz, /readyz, /metrics) starts first, then the informers. Once they have
// synced, leader election begins. Only the leader starts its controllers.
//
// The stop order is controllers, informers, events, releasing the lease, and HTTP. Running
// reconciles get 5 s to finish, and then a stop request. If stopping takes 5 s longer than the
// option `grace`, the process exits with code 1. A process that loses the lease has only 2 s to
// stop. It then restarts through `startOver`, or exits with code 1 if it cannot.
//
// /healthz fails if the leader does not renew its lease in time, or if a reconcile hangs
// (controller.h). /readyz succeeds once every informer has synced, even without the lease. At
// startup the process waits for an unreachable API server, and after `startTimeout` it logs the
// informers that have not synced.
//
// The constructor blocks SIGTERM and SIGINT for its thread and all threads started from it, so
// create the manager before any other thread.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <string>

#include "base/clock.h"
#include "base/result.h"
#include "kube/client.h"
#include "kube/config.h"
#include "runtime/controller.h"
#include "runtime/events.h"
#include "runtime/http_server.h"
#include "runtime/informer.h"
#include "runtime/leader.h"
#include "runtime/metrics.h"

namespace runtime {

struct ManagerOptions {
    kube::ClusterConfig cluster;
    std::string name;  // the process's name as field manager, in events and in the User-Agent
    bool leaderElection = true;
    std::string leaseNamespace;  // defaults to the pod's or the kubeconfig's namespace
    std::string listenAddress = "0.0.0.0";
    uint16_t listenPort = 8080;              // serves both probes and metrics
    LeaderOptions leader;                    // an empty lease key or identity gets a default
    std::string reportingController;         // the name in events; defaults to `name`
    std::chrono::milliseconds grace{30000};  // time for running work to end after SIGTERM
    std::chrono::milliseconds startTimeout{120000};  // when to log the informers not yet synced
    std::shared_ptr<kube::Transport> transport;      // if null, one is created for `cluster`
    // Called to restart the process after it has lost the leader lease, but not if a stop was
    // requested. It runs on any thread, once all work has stopped or the time for stopping is up.
    // If it returns, the process exits with code 1.
    std::function<void()> startOver = {};
};

class Manager {
  public:
    explicit Manager(ManagerOptions options);
    ~Manager();
    Manager(const Manager&) = delete;
    Manager& operator=(const Manager&) = delete;

    // Creates an informer that the manager owns and run() starts. An informer created later, for a
    // kind that was installed meanwhile, must be passed to start() and does not affect readiness.
    Informer& informer(const InformerOptions& options);
    void start(Informer& late);
    // controller() must be called before run(). If a namespace's watch loses its permission, its
    // cache is stale, so the controller calls `onRefused`, if given, in place of `reconcile`.
    using OnRefused = std::function<void(const kube::ObjectKey& key)>;
    Controller& controller(const std::string& name, ControllerOptions options,
                           ReconcileFunction reconcile, OnRefused onRefused = {});
    // Runs `task` on its own thread while this process leads. The task must return soon after
    // `stop`.
    void whileLeading(std::function<void(std::stop_token stop)> task);
    // A task that runs from the informers' first sync until this process becomes the leader. It
    // runs only with leader election. Its client can write without holding `lease`, so its writes
    // must be safe alongside a leader's.
    using StandbyTask = std::function<void(kube::Client& client, const kube::ObjectKey& lease,
                                           const std::stop_token& stop)>;
    void whileStandingBy(StandbyTask task);

    kube::Client& client();  // writes only while this process holds the lease
    // Returns the Lease's namespace if one is configured, and otherwise the pod's namespace.
    const std::string& homeNamespace() const;
    EventRecorder& events();
    Metrics& metrics();
    HttpServer& http();
    const base::Clock& clock() const;

    // Runs until SIGTERM, SIGINT or a failure. Returns the exit code: 0 after a requested stop, 1
    // after a failure or a lost lease, and 2 for invalid options.
    int run();
    // Requests a stop, as SIGTERM does. Thread-safe.
    void shutdown();

  private:
    struct Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace runtime
