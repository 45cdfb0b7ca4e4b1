// Tracks fields that never take their desired value, because an admission webhook rewrites them
// (for example, to pull an image from a mirror) or the API server does not know them. Thread-safe.
//
//   tracker.record(key, applied.rewritten);        // returns the new rewrites, to be reported
//   tracker.maskRewrites(key, observed.children);  // makes those fields look as desired
//
// A field counts as rewritten if it differs from its desired value, yet applying the object again
// changes nothing. Finding that out costs one extra apply per change of the object. If the field
// later changes from its rewritten value, it is no longer masked.
#pragma once

#include <map>
#include <mutex>
#include <string>
#include <vector>

#include "base/json.h"
#include "kube/object.h"
#include "plan/diff.h"

namespace reconcile {

struct Rewrite {
    std::string object;  // the object's name in messages
    std::string uid;
    std::string hash;  // the hash of the desired object
    std::vector<plan::Difference> fields;
    bool operator==(const Rewrite&) const = default;

    // Returns a message with the first field's name, desired value and actual value.
    std::string text() const;
};

class RewriteTracker {
  public:
    std::vector<Rewrite> record(const kube::ObjectKey& app, const std::vector<Rewrite>& found);
    void maskRewrites(const kube::ObjectKey& app, std::vector<base::Json>& children);
    void forget(const kube::ObjectKey& app);

  private:
    std::mutex mutex_;
    std::map<kube::ObjectKey, std::map<std::string, Rewrite>> pages_;  // by app, then by object UID
};

}  // namespace reconcile
