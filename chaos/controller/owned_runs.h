// Lists the runs that a ChaosSchedule owns. Blocking: one request.
#pragma once

#include <stop_token>
#include <vector>

#include "base/json.h"
#include "kube/client.h"

namespace chaos::schedule {

kube::ApiResult<std::vector<base::Json>> ownedRuns(kube::Client& client, const base::Json& schedule,
                                                   const std::stop_token& stop);

}  // namespace chaos::schedule
