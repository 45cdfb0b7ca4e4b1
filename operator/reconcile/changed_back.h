// Detects Deployments that a user changed directly, for example with `kubectl rollout undo`, and
// that the operator then reverted. The user would otherwise not notice the revert. A write counts
// as a revert only if the desired object is the same as in the previous reconcile. That excludes
// writes caused by a new spec or operator version. Thread-safe.
#pragma once

#include <map>
#include <mutex>
#include <string>
#include <vector>

#include "kube/object.h"

namespace reconcile {

// An object that matches its desired state at the end of a reconcile.
struct ConvergedObject {
    std::string object;  // the object's name in messages
    std::string uid;
    std::string hash;      // the hash of the desired object
    bool written = false;  // the object existed and had to be updated
};

class RevertTracker {
  public:
    // Records one reconcile, and returns the names of the objects whose manual edits it reverted.
    std::vector<std::string> record(const kube::ObjectKey& app,
                                    const std::vector<ConvergedObject>& converged);
    void forget(const kube::ObjectKey& app);

  private:
    std::mutex mutex_;
    // For each app: a hash of each Deployment's UID and desired state at the last reconcile.
    std::map<kube::ObjectKey, std::vector<size_t>> pages_;
};

std::string changedBackText(const std::string& object, const kube::ObjectKey& app);

}  // namespace reconcile
