// Fetches Kubernetes events for those objects of an application (its children) whose status does
// not show what is wrong. For example, only an event shows that a pod is waiting for a volume.
//
// Each such object costs at most one small request every 15 s. Thread-safe. explain() blocks for at
// most eight sequential requests.
#pragma once

#include <atomic>
#include <chrono>
#include <map>
#include <mutex>
#include <optional>
#include <stop_token>
#include <string>
#include <vector>

#include "base/clock.h"
#include "base/json.h"
#include "kube/client.h"
#include "kube/object.h"

namespace reconcile {

class PodEvents {
  public:
    explicit PodEvents(kube::Client& client) : client_(client) {}

    // Adds an `events` field to the children that need it (plan::needsEvents). Events are not
    // watched, so the caller must call again after the returned delay. The result is nullopt if no
    // child needs events.
    std::optional<std::chrono::milliseconds> explain(const kube::ObjectKey& app,
                                                     std::vector<base::Json>& children,
                                                     base::WallTime now,
                                                     const std::stop_token& stop);
    void forget(const kube::ObjectKey& app);

  private:
    struct Page {
        base::WallTime askedAt;
        base::Json events;
    };
    using Pages = std::map<std::string, Page>;  // fetched events, by object UID
    Pages take(const kube::ObjectKey& app);
    std::optional<base::Json> ask(const std::string& namespace_, const std::string& uid,
                                  const std::stop_token& stop);

    kube::Client& client_;
    std::mutex mutex_;
    std::map<kube::ObjectKey, Pages> books_;
    std::atomic<bool> complained_ = false;
};

}  // namespace reconcile
