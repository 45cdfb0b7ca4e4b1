// Reads and creates the ConfigMaps that record which tiers' passwords were rotated
// (plan/rotated_logins.h). Thread-safe. Calls block on requests to the API server.
#pragma once

#include <map>
#include <mutex>
#include <set>
#include <stop_token>
#include <string>

#include "api/scalable_app.h"
#include "kube/client.h"
#include "plan/types.h"
#include "reconcile/passwords.h"

namespace reconcile {

Passwords::WasRotated rotationsInConfigMaps(kube::Client& client);

// Creates the ConfigMap that records the tier's rotation, unless it exists.
kube::ApiResult<kube::ObjectPtr> recordRotation(kube::Client& client, const api::ScalableApp& app,
                                                const std::string& tier,
                                                const std::stop_token& stop);

class RotationRecords {
  public:
    explicit RotationRecords(kube::Client& client) : client_(client) {}

    // Creates the missing ConfigMap for each tier whose pods show that its passwords were rotated.
    // Version 0.8 of the plugin created none. A failure is logged, and the next call tries again.
    void complete(const api::ScalableApp& app, const plan::Observed& observed,
                  const std::stop_token& stop);

    void forget(const kube::ObjectKey& app);

  private:
    kube::Client& client_;
    std::mutex mutex_;
    std::map<kube::ObjectKey, std::set<std::string>> recorded_;  // tiers that have the ConfigMap
};

}  // namespace reconcile
