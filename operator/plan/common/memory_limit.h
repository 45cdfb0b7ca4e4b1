// Reads memory limits, which decide how many clients a server has room for. The functions return
// nothing if there is no limit.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "base/json.h"
#include "base/quantity.h"

namespace plan {

inline constexpr int64_t kNearlyFullPercent = 80;

// Returns the number of clients at which the status warns, for a server that fits `room` clients.
constexpr int64_t nearlyFullAt(int64_t room) {
    return room * kNearlyFullPercent / 100;
}

inline std::optional<int64_t> resourcesMemoryMiB(const base::Json& resources) {
    const auto limit = base::Quantity::parse(base::textAt(resources, "/limits/memory"));
    if (!limit) {
        return std::nullopt;
    }
    return static_cast<int64_t>((limit->nanos() / 1'000'000'000) >> 20);
}

// Returns the memory limit of the named container. `pod` may also be a pod template.
inline std::optional<int64_t> containerMemoryMiB(const base::Json& pod, std::string_view name) {
    for (const auto& container : base::arrayAt(pod, "/spec/containers")) {
        if (base::viewAt(container, "/name") == name && container.contains("resources")) {
            return resourcesMemoryMiB(container["resources"]);
        }
    }
    return std::nullopt;
}

}  // namespace plan
