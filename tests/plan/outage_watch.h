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
    std::vector<std::string> downIn(base::Json status) {
        if (withReadyWeb) {
            status["web"]["ready"] = 1;
        }
        plan::recordStartingTiers(status, object_);
        std::vector<std::string> out;
        for (const auto& [tier, isDown] : plan::tiersDown(status)) {
            if (isDown) {
                out.push_back(tier);
            }
        }
        object_["status"] = std::move(status);
        return out;
    }

    std::vector<std::string> downWith(const api::ScalableApp& spec, const plan::Observed& seen) {
        return downIn(plan::planApp(spec, seen).status);
    }

    std::vector<std::string> starting() const {
        return object_.at("status").value("startingTiers", std::vector<std::string>());
    }

    bool withReadyWeb = true;

  private:
    base::Json object_ = base::Json::object();
};

}  // namespace plan_test
