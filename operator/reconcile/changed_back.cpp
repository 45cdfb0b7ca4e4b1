#include "reconcile/changed_back.h"

#include <algorithm>

namespace reconcile {

std::vector<std::string> RevertTracker::record(const kube::ObjectKey& app,
                                               const std::vector<ConvergedObject>& converged) {
    std::vector<std::string> out;
    if (converged.empty()) {
        return out;
    }
    std::vector<size_t> now;
    const std::lock_guard lock(mutex_);
    auto& page = pages_[app];
    for (const auto& one : converged) {
        now.push_back(std::hash<std::string>()(one.uid + " " + one.hash));
        if (one.written && std::find(page.begin(), page.end(), now.back()) != page.end()) {
            out.push_back(one.object);
        }
    }
    page = now;
    return out;
}

void RevertTracker::forget(const kube::ObjectKey& app) {
    const std::lock_guard lock(mutex_);
    pages_.erase(app);
}

std::string changedBackText(const std::string& object, const kube::ObjectKey& app) {
    std::string end = app.name + " -n " + app.namespace_;
    return object +
           " was changed directly and has been reverted: change the ScalableApp instead; for an "
           "earlier release: kubectl scalableapp release rollback " +
           end + ", for new pods: kubectl scalableapp restart " + end;
}

}  // namespace reconcile
