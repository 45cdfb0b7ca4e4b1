// Finds generated Secrets that were deleted while their pods keep running. The operator may neither
// read nor watch Secrets, but a dry-run create shows whether a name is taken.
//
// Thread-safe. checkDue() blocks for one request per Secret, so call it on a separate thread.
#pragma once

#include <chrono>
#include <map>
#include <mutex>
#include <optional>
#include <stop_token>
#include <vector>

#include "api/status/app.h"
#include "base/clock.h"
#include "kube/client.h"
#include "reconcile/observe.h"

namespace reconcile {

class MissingSecrets {
  public:
    MissingSecrets(kube::Client& client, const Observer& observer, const base::Clock& clock)
        : client_(client), observer_(observer), clock_(clock) {}

    // Adds the last check's warnings to `status`. Until the first check, the warnings stored in
    // `previous` are kept.
    void report(const kube::ObjectKey& key, const api::AppStatus& previous, api::AppStatus& status);
    void forget(const kube::ObjectKey& key);

    // Checks the applications that are due, and returns those whose warnings have changed.
    std::vector<kube::ObjectKey> checkDue(const std::stop_token& stop);

  private:
    struct Known {
        std::vector<api::WarningStatus> warnings;
        base::SteadyTime checkedAt;
    };

    // Returns a warning for each missing Secret, or nullopt if the check could not be completed.
    std::optional<std::vector<api::WarningStatus>> check(const kube::ObjectKey& key,
                                                         const std::stop_token& stop) const;

    kube::Client& client_;
    const Observer& observer_;
    const base::Clock& clock_;
    std::mutex mutex_;
    std::map<kube::ObjectKey, Known> apps_;
};

}  // namespace reconcile
