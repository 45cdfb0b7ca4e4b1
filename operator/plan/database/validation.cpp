#include "plan/database/validation.h"

#include <cstdint>
#include <string>

#include "base/quantity.h"
#include "plan/database/parameters.h"
#include "plan/database/pods.h"

namespace plan {
namespace {

// The memory to reserve beside the shared buffers. Patroni and PostgreSQL use about 100 MiB.
constexpr int64_t kProcessesMiB = 128;
constexpr int64_t kDefaultBuffersMiB = 128;

int64_t sharedBuffersMiB(const api::Database& database) {
    for (const auto& parameter : database.parameters) {
        auto bytes = parameter.name == "shared_buffers" ? parameterAmount(parameter) : std::nullopt;
        if (bytes) {
            return static_cast<int64_t>(*bytes / 0x1p20);
        }
    }
    return kDefaultBuffersMiB;
}

std::optional<Cause> memoryProblem(const api::Database& database) {
    auto limit = base::textAt(memberResources(database.resources), "/limits/memory");
    int64_t buffers = sharedBuffersMiB(database);
    auto least = std::to_string(buffers + kProcessesMiB) + "Mi";
    auto has = base::Quantity::parse(limit);
    auto needs = base::Quantity::parse(least);
    if (!has || !needs || *has >= *needs) {
        return std::nullopt;
    }
    return Cause{.reason = "MemoryTooSmall",
                 .detail = "`database.resources.limits.memory` is " + limit + ": set it to " +
                           least + " or more, or lower `shared_buffers` from " +
                           std::to_string(buffers) + "MB",
                 .needsHelp = true};
}

}  // namespace

std::optional<Cause> specProblem(const api::Database& database) {
    for (const auto& parameter : database.parameters) {
        if (auto remedy = parameterRemedy(parameter); !remedy.empty()) {
            return invalidParameter(parameter, remedy);
        }
    }
    return memoryProblem(database);
}

}  // namespace plan
