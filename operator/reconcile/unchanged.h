// Remembers the inputs of a reconcile that had nothing to do, so that another one with the same
// inputs can end before it parses or builds any object.
//
//   if (cache.has(key) && cache.knows(key, fingerprintOf(*app, children))) {
//       return runtime::Outcome::done();
//   }
//   ...
//   // Nothing was written, and time alone changes nothing.
//   cache.note(key, fingerprintOf(*app, children));
//
// Thread safety: all members of UnchangedCache from any thread.
#pragma once

#include <map>
#include <mutex>
#include <string>
#include <vector>

#include "kube/object.h"

namespace reconcile {

// Covers every cached input of a plan: the generation, the status, and the resourceVersion of each
// child and chaos run. The app's labels and annotations do not affect a plan.
std::string fingerprintOf(const kube::Object& app, const std::vector<kube::ObjectPtr>& children,
                          const std::vector<kube::ObjectPtr>& runs = {});

class UnchangedCache {
  public:
    // Check this first, because computing a fingerprint reads all children.
    bool has(const kube::ObjectKey& app) const;
    bool knows(const kube::ObjectKey& app, const std::string& fingerprint) const;
    void note(const kube::ObjectKey& app, std::string fingerprint);
    void forget(const kube::ObjectKey& app);

  private:
    mutable std::mutex mutex_;
    std::map<kube::ObjectKey, std::string> fingerprints_;
};

}  // namespace reconcile
