// What the tiers that hold data have in common: a StatefulSet whose members start together and are
// replaced by the operator alone, one after the other.
//
//   Json set = plan::statefulSet(app, {.name = "shop-pg", .tier = "database", .members = 3,
//                                      .pod = pod, .claims = {plan::claim("data", {10, ""})}});
//
// In order, a member that cannot start would keep the next ones from coming back after a loss of
// all; and only the tier knows which member may go when. Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/stateful/kept_template.h"

namespace plan {

struct StatefulSetSpec {
    std::string name;  // also of its headless Service, which the tier makes
    std::string tier;
    int64_t members = 0;
    base::Json pod;  // the template; its labels hold those of selectorFor(app, tier)
    std::vector<base::Json> claims = {};
    // The StatefulSet in the cluster, whose pod template is kept (kept_template.h). Null: there is
    // none, or its template may be replaced because its pods have never worked.
    const base::Json* running = nullptr;
    // Every value that shapes `pod` and does not come from the operator's code: templateInputs(),
    // and what the tier adds to it.
    base::Json inputs = base::Json::object();
};

// Claims stay or go with the StatefulSet as `deletionPolicy` says.
base::Json statefulSet(const api::ScalableApp& app, StatefulSetSpec spec);

base::Json claim(const std::string& name, int64_t sizeGiB, const std::string& storageClass);

// Its members that do not have its present template; none while its controller has not seen that yet.
std::vector<const base::Json*> outdatedMembers(const base::Json& set,
                                               const std::vector<const base::Json*>& children);

// Of all pods of the tier: one may be away.
base::Json memberBudget(const api::ScalableApp& app, const std::string& name,
                        const std::string& tier);

}  // namespace plan
