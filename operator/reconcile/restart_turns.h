// Decides which applications may restart for a safety fix (plan/safety_restart.h). Only a few
// restart at a time, and none starts while another's restart has failed. The state is rebuilt from
// the applications' statuses, so it survives a restart of the operator. Thread-safe.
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
// lacks the condition, or cannot use a turn.
std::string safetyRestartReason(const kube::ObjectPtr& app);

class RestartTurns {
  public:
    // `concurrent` limits simultaneous restarts. With 0, no application restarts automatically.
    explicit RestartTurns(size_t concurrent) : concurrent_(concurrent) {}

    // Takes an application's safetyRestartReason(), and returns the applications whose turn may
    // have changed.
    std::vector<kube::ObjectKey> update(const kube::ObjectKey& app, const std::string& reason);

    // Call these before and after passing a list of applications to update(). No turn is granted in
    // between, as the rest of the list may hold a running or failed restart. listEnded() returns
    // the apps that are next.
    void expectList();
    std::vector<kube::ObjectKey> listEnded();

    // Grants a free turn if the application is next in the queue.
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
