// Decides which applications may restart for a safety fix (plan/safety_restart.h): a few at
// a time, and none while the restart of one has failed.
//
//   for (const auto& app : turns.update(key, reason)) { enqueue(app); }
//   environment.restartTurn = turns.turnOf(key);
//
// The state comes from the applications' statuses, so a new operator process continues where the last
// one ended. Thread safety: all members from any thread.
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

// Returns the reason of the application's condition SafetyFixPending. Empty: it has none, cannot use
// a turn, or is null.
std::string safetyRestartReason(const kube::ObjectPtr& app);

class RestartTurns {
  public:
    // With 0, no application gets a turn.
    explicit RestartTurns(size_t concurrent) : concurrent_(concurrent) {}

    // Takes an application's safetyRestartReason(), and returns the applications whose turn may
    // have changed.
    std::vector<kube::ObjectKey> update(const kube::ObjectKey& app, const std::string& reason);

    // No turn is granted until each expected list of applications has been passed to update(),
    // because its rest may hold a running or failed restart. listEnded() returns who comes next.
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
    std::set<kube::ObjectKey> granted_;  // queued, and told that they may begin
    std::set<kube::ObjectKey> running_;
    std::set<kube::ObjectKey> failed_;
};

}  // namespace reconcile
