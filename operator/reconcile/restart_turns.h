// Decides which applications may restart their servers to get an urgent fix
// (plan/safety_restart.h). Only a few restart at a time, and one failed restart halts the queue.
// The state is rebuilt from the applications' statuses, so it survives an operator restart.
// Thread-safe.
#pragma once

#include <cstddef>
#include <mutex>
#include <set>
#include <string>
#include <vector>

#include "kube/object.h"
#include "plan/types.h"

namespace reconcile {

inline constexpr size_t kDefaultConcurrentRestarts = 2;

// Returns the reason of the application's SafetyFixPending condition. Returns "" if `app` is null,
// lacks the condition, or could not restart even if it were allowed to.
std::string safetyRestartReason(const kube::ObjectPtr& app);

class RestartTurns {
  public:
    // `concurrent` limits simultaneous restarts. With 0, no application restarts automatically.
    explicit RestartTurns(size_t concurrent) : concurrent_(concurrent) {}

    // Records an application's safetyRestartReason(). Returns the applications whose permission to
    // restart may have changed.
    std::vector<kube::ObjectKey> update(const kube::ObjectKey& app, const std::string& reason);

    // Call expectList() before the informer passes its initial list to update(), and listEnded()
    // afterwards. No restart is granted in between, because an application later in the list may
    // have a running or failed restart. listEnded() returns those that may restart next.
    void expectList();
    std::vector<kube::ObjectKey> listEnded();

    // Returns whether the application may restart now. If it is next in the queue and the limit on
    // concurrent restarts allows, this call grants the permission.
    plan::RestartTurn turnOf(const kube::ObjectKey& app);

  private:
    std::vector<kube::ObjectKey> nextInQueue() const;

    const size_t concurrent_;
    std::mutex mutex_;
    size_t openLists_ = 0;
    std::set<kube::ObjectKey> queued_;
    std::set<kube::ObjectKey> granted_;  // allowed to restart, but not yet restarting
    std::set<kube::ObjectKey> running_;
    std::set<kube::ObjectKey> failed_;
};

}  // namespace reconcile
