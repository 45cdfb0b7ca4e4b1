// Detects Deployments that a user changed directly, for example with `kubectl rollout undo`, and
// that the operator then reverted. The user would otherwise not notice the revert. A write caused
// by a new spec or a new operator version has a different intent hash, and is not reported.
// Thread-safe.
#pragma once

#include <map>
#include <mutex>
#include <string>
#include <vector>

#include "kube/object.h"

namespace reconcile {

// An object that matches the plan at the end of a pass.
struct ConvergedObject {
    std::string object;  // the object's name in messages
    std::string uid;
    std::string hash;      // the hash of the desired object
    bool written = false;  // the object existed and had to be updated
};

class RevertTracker {
  public:
    // Records this pass, and returns the names of the objects whose direct changes were reverted.
    std::vector<std::string> record(const kube::ObjectKey& app,
                                    const std::vector<ConvergedObject>& converged);
    void forget(const kube::ObjectKey& app);

  private:
    std::mutex mutex_;
    std::map<kube::ObjectKey, std::vector<size_t>> pages_;  // fingerprints of uid and hash
};

std::string changedBackText(const std::string& object, const kube::ObjectKey& app);

}  // namespace reconcile
