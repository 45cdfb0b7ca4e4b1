// Which tiers are down in a sequence of statuses.
#pragma once

#include <string>
#include <vector>

#include "plan/outage.h"
#include "plan/plan.h"

namespace plan_test {

// Keeps the last status as the reconciler does. Unless `withReadyWeb` is off, the web pods are always ready.
class OutageWatch {
  public:
    std::vector<std::string> downIn(const base::Json& written) {
        auto status = api::fromJson<api::AppStatus>(written);
        if (withReadyWeb) {
            status.web.edit().ready = 1;
        }
        plan::recordStartingTiers(status, last_);
        std::vector<std::string> out;
        for (const auto& [tier, isDown] : plan::tiersDown(status)) {
            if (isDown) {
                out.push_back(tier);
            }
        }
        last_ = std::move(status);
        return out;
    }

    std::vector<std::string> downWith(const api::ScalableApp& spec, const plan::Observed& seen) {
        return downIn(plan::planApp(spec, seen).status);
    }

    std::vector<std::string> starting() const { return last_.startingTiers; }

    bool withReadyWeb = true;

  private:
    api::AppStatus last_;
};

}  // namespace plan_test
