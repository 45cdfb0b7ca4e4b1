// Finds generated Secrets that have been deleted while their pods go on running. The operator may
// neither read nor watch Secrets, but the dry run of a create tells whether a name is taken.
//
//   missing.report(app, status);                       // in each reconcile
//   for (const auto& key : missing.checkDue(stop)) {   // on a thread of its own
//       enqueue(key);
//   }
//
// Thread safety: all members from any thread. Blocking: checkDue, for one request for each Secret.
#pragma once

#include <chrono>
#include <map>
#include <mutex>
#include <optional>
#include <stop_token>
#include <vector>

#include "base/clock.h"
#include "base/json.h"
#include "kube/client.h"
#include "reconcile/observe.h"

namespace reconcile {

class MissingSecrets {
  public:
    MissingSecrets(kube::Client& client, const Observer& observer, const base::Clock& clock)
        : client_(client), observer_(observer), clock_(clock) {}

    // Adds the warnings of the last check to `status`. Before the first, those that `app` has.
    void report(const kube::ObjectKey& key, const base::Json& app, base::Json& status);
    void forget(const kube::ObjectKey& key);

    // Returns the applications whose warnings have changed.
    std::vector<kube::ObjectKey> checkDue(const std::stop_token& stop);

  private:
    struct Known {
        std::vector<base::Json> warnings;
        base::SteadyTime checkedAt;
    };

    // Empty: the API server did not say.
    std::optional<std::vector<base::Json>> check(const kube::ObjectKey& key,
                                                 const std::stop_token& stop) const;

    kube::Client& client_;
    const Observer& observer_;
    const base::Clock& clock_;
    std::mutex mutex_;
    std::map<kube::ObjectKey, Known> apps_;
};

}  // namespace reconcile
