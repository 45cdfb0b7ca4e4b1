#include "plan/loadbalancer/slots.h"

#include <algorithm>
#include <cstdint>

#include "base/decimal.h"

namespace plan {
namespace {

// The minimum number of server slots in a new HAProxy pool, enough for 100 pods and a rollout's
// extra pods. More would cost CPU time, because the Lua scripts iterate over all slots.
constexpr int64_t kLeastNewSlots = 128;

void settleSlotsOf(const std::string& runningConfig, int64_t least, HaproxyPool& pool) {
    const auto line = "server-template " + pool.name + "- 1-";
    const auto at = runningConfig.find(line);
    const int64_t running = at == std::string::npos
                                ? 0
                                : base::leadingNumber(&runningConfig[at + line.size()]).value_or(0);
    pool.slots = running >= pool.slots ? running : std::max(pool.slots, least);
}

}  // namespace

void settleSlots(const std::string& runningConfig, HaproxyModel& model) {
    for (auto& pool : model.pools) {
        settleSlotsOf(runningConfig, kLeastNewSlots, pool);
    }
    if (model.canary) {
        settleSlotsOf(runningConfig, kLeastNewSlots / 2, model.canary->pool);
    }
}

}  // namespace plan
