// Keeps a Store in sync with the API server by listing and watching on its own thread.
//
//   runtime::Informer pods(client, {.type = kPods, .labelSelector = "scalableapp.dev/app"},
//                          clock, metrics);
//   pods.store().setIndex(runtime::labelIndex("scalableapp.dev/app"));
//   pods.onChange([&](const runtime::Store::Change& change, bool initial) { ... });
//   pods.start();
//
// An unreachable server is retried with back-off (0.8 s doubling to 30 s, with jitter). Only the
// start and end of an outage are logged. Handlers run in order on the informer's thread, and must
// be registered before start(). Call start() and stop() from one thread.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "base/clock.h"
#include "kube/client.h"
#include "runtime/server_health.h"
#include "runtime/store.h"
#include "runtime/timer.h"

namespace runtime {

class Metrics;

struct InformerOptions {
    kube::ResourceType type;
    std::string namespace_{};  // empty for all namespaces
    std::string labelSelector{};
    std::string fieldSelector{};

    // Returns a name such as "pods", or "pods/shop" for an informer of one namespace.
    std::string name() const { return type.plural + (namespace_.empty() ? "" : "/" + namespace_); }
};

class Informer {
  public:
    // A callback for changes. `initial` is true for the objects of the informer's first list.
    using Handler = std::function<void(const Store::Change& change, bool initial)>;

    // The informer's health, ordered from best to worst.
    enum class State {
        Current,
        Failing,  // the last request failed
        Refused,  // permission was lost, and no list has succeeded since
        NotListed,
    };

    // Informers can share one `timer` to save a thread each. If it is null, the informer creates
    // its own.
    Informer(kube::Client& client, InformerOptions options, const base::Clock& clock,
             Metrics& metrics, std::shared_ptr<Timer> timer = nullptr);
    ~Informer();  // stops the thread and joins it
    Informer(const Informer&) = delete;
    Informer& operator=(const Informer&) = delete;

    Store& store();
    const Store& store() const;
    const kube::ResourceType& type() const;
    const InformerOptions& options() const;
    State state() const;  // thread-safe
    void onChange(Handler handler);
    // Registers a callback that runs once, after the first list is complete and its handlers have
    // run.
    void onSynced(std::function<void()> done);
    // Registers a callback that runs after each watch event has been applied to the cache.
    void onProgress(std::function<void()> tell);
    // Shares `health` with other informers, so that an outage is logged only once. Call it before
    // start().
    void share(std::shared_ptr<ServerHealth> health);
    void start();
    void stop();

  private:
    struct Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace runtime
