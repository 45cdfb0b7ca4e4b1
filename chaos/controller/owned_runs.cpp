#include "chaos/controller/owned_runs.h"

#include <utility>

#include "api/object.h"
#include "chaos/model/kinds.h"

namespace chaos::schedule {

kube::ApiResult<std::vector<base::Json>> ownedRuns(kube::Client& client, const base::Json& schedule,
                                                   const std::stop_token& stop) {
    const auto list = client.list(kChaosRuns,
                                  {.namespace_ = base::textAt(schedule, "/metadata/namespace"),
                                   .labelSelector = std::string(kScheduleLabel) + "=" +
                                                    base::textAt(schedule, "/metadata/name")},
                                  stop);
    if (!list) {
        return std::unexpected(list.error());
    }
    std::vector<base::Json> out;
    for (const auto& item : list->items) {
        if (auto object = item->json(); api::isControlledBy(object, schedule)) {
            out.push_back(std::move(object));
        }
    }
    return out;
}

}  // namespace chaos::schedule
