#include "chaos/topology/cpu.h"

#include "base/json.h"
#include "base/quantity.h"
#include "chaos/topology/topology.h"

namespace chaos::topology {
namespace {

// Returns the item of the array `list` that has this name, or null if there is none.
const base::Json* itemNamed(const base::Json& object, const char* list, const char* namePointer,
                            const std::string& name) {
    for (const auto& item : base::arrayAt(object, list)) {
        if (base::stringAt(item, namePointer) == name) {
            return &item;
        }
    }
    return nullptr;
}

}  // namespace

std::optional<CpuUse> cpuUseOf(const base::Json& pod, const base::Json& podMetrics) {
    const auto name = base::textAt(pod, "/metadata/name");
    const auto* sample = itemNamed(podMetrics, "/items", "/metadata/name", name);
    base::WallTime at;
    if (sample == nullptr || !base::parseTime(base::textAt(*sample, "/timestamp"), at)) {
        return std::nullopt;
    }
    std::optional<CpuUse> highest;
    for (const auto& container : base::arrayAt(pod, "/spec/containers")) {
        const auto* measured =
            itemNamed(*sample, "/containers", "/name", base::textAt(container, "/name"));
        if (measured == nullptr) {
            continue;
        }
        const auto limit = base::Quantity::parse(base::textAt(container, "/resources/limits/cpu"));
        const auto used = base::Quantity::parse(base::textAt(*measured, "/usage/cpu"));
        if (!limit || !used || limit->nanos() <= 0) {
            continue;
        }
        const auto percent = static_cast<int64_t>(100 * used->nanos() / limit->nanos());
        if (!highest || percent > highest->percentOfLimit) {
            highest =
                CpuUse{.pod = name, .tier = tierLabelOf(pod), .percentOfLimit = percent, .at = at};
        }
    }
    return highest;
}

}  // namespace chaos::topology
