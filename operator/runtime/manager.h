// One process: starts its parts in order, stops them in reverse, answers probes and metrics.
//
//   runtime::Manager manager({.cluster = *kube::loadConfig({}), .name = "scalableapp-operator"});
//   auto& apps = manager.informer({.type = api types...});
//   auto& controller = manager.controller("scalableapp", {}, reconcile);
//   apps.onChange([&](auto& change, bool initial) { controller.enqueue(...); });
//   return manager.run();   // until SIGTERM, SIGINT or the lease is lost; the exit code
//
// Start: HTTP (/healthz /readyz /metrics), informers (on followers too: warm standby), all synced,
// leader election, controllers.
//
// Stop: controllers, informers, events, release of the lease, HTTP. A reconcile that still runs
// after 5 s is asked to end. 5 s after the grace the process is cut off with exit code 1. A lost lease,
// before or in the midst of that, skips the grace: the exit code is 1, after 2 s at most.
//
// Alive means: the lease, once held, is renewed in time, and no reconcile is hung (controller.h).
//
// Ready means: every store is synced. A follower is ready too. An unreachable API server at start
// is waited for, not died of; what has no first list after `startTimeout` is named in the log.
//
// Signals: the constructor blocks SIGTERM and SIGINT for its thread and all that it starts; make
// the manager before any other thread.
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
    std::string name;  // field manager, reportingController suffix, User-Agent
    bool leaderElection = true;
    std::string leaseNamespace;  // empty: the pod's or the kubeconfig's namespace
    std::string listenAddress = "0.0.0.0";
    uint16_t listenPort = 8080;              // probes and metrics on one port
    LeaderOptions leader;                    // lease key and identity, where empty, are filled in
    std::string reportingController;         // in events; empty: `name`
    std::chrono::milliseconds grace{30000};  // for running work after SIGTERM
    std::chrono::milliseconds startTimeout{120000};  // until a missing first list is an error
    std::shared_ptr<kube::Transport> transport;      // null: one to `cluster`
    // Replaces the process after a lost lease, unless it was also asked to stop. It is called on any
    // thread, when all work has stopped or has to be cut off. If it returns, the exit code is 1.
    std::function<void()> startOver = {};
};

class Manager {
  public:
    explicit Manager(ManagerOptions options);
    ~Manager();
    Manager(const Manager&) = delete;
    Manager& operator=(const Manager&) = delete;

    // The manager owns what it returns. Before run(), which starts it; whoever makes one later, of
    // a kind that was not there yet, calls start(). Such a one is no part of being ready.
    Informer& informer(const InformerOptions& options);
    void start(Informer& late);
    // Before run(). Once a namespace's watch has lost its permission, the store is out of date. If
    // `onRefused` is given, it is then called in place of `reconcile`.
    using OnRefused = std::function<void(const kube::ObjectKey& key)>;
    Controller& controller(const std::string& name, ControllerOptions options,
                           ReconcileFunction reconcile, OnRefused onRefused = {});
    // Runs on its own thread while this process leads; must return soon after `stop`.
    void whileLeading(std::function<void(std::stop_token stop)> task);
    // Likewise from the first sync until this process leads; never without an election. Its client
    // is not gated on `lease`, so the task may write only what is safe beside a leader.
    using StandbyTask = std::function<void(kube::Client& client, const kube::ObjectKey& lease,
                                           const std::stop_token& stop)>;
    void whileStandingBy(StandbyTask task);

    kube::Client& client();  // gated on the lease
    // Where the process is at home: its pod's namespace, or that of its Lease where one is given.
    const std::string& homeNamespace() const;
    EventRecorder& events();
    Metrics& metrics();
    HttpServer& http();
    const base::Clock& clock() const;

    // Blocks. Handles SIGTERM and SIGINT. Returns the exit code: 0 asked to stop, 1 failed or lost
    // the lease, 2 options that cannot work.
    int run();
    // As a signal would. From any thread.
    void shutdown();

  private:
    struct Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace runtime
