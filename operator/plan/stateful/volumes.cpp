#include "plan/stateful/volumes.h"

#include <algorithm>

#include "base/quantity.h"
#include "plan/common/children.h"

namespace plan {
namespace {

using base::Json;
using base::textAt;

constexpr const char* kRequest = "/spec/resources/requests/storage";

std::string sizeOf(int64_t sizeGiB) {
    return std::to_string(sizeGiB) + "Gi";
}

// One that has no volume yet cannot grow, and gets its size as soon as it has.
bool hasToGrow(const Json& claim, int64_t sizeGiB) {
    auto size = base::Quantity::parse(textAt(claim, kRequest));
    auto asked = base::Quantity::parse(sizeOf(sizeGiB));
    return textAt(claim, "/status/phase") == "Bound" && size && asked && *size < *asked;
}

}  // namespace

std::vector<Json> claimsOf(const Json* present, Json fresh) {
    std::vector<Json> out;
    if (present != nullptr) {
        for (const auto& claim : base::arrayAt(*present, "/spec/volumeClaimTemplates")) {
            out.push_back(claim);
            out.back().erase("status");
        }
    }
    if (out.empty()) {
        out.push_back(std::move(fresh));
    }
    return out;
}

std::vector<const Json*> volumesOf(const Observed& observed, const std::string& tier) {
    auto out = childrenOf(observed, tier);
    std::erase_if(out, [](const Json* child) {
        return textAt(*child, "/kind") != "PersistentVolumeClaim" ||
               base::at(*child, "/metadata/deletionTimestamp") != nullptr;
    });
    return out;
}

std::vector<Patch> growVolumes(const Observed& observed, const std::string& tier, int64_t sizeGiB) {
    std::vector<Patch> out;
    for (const auto* claim : volumesOf(observed, tier)) {
        if (!hasToGrow(*claim, sizeGiB) || observed.refusedPatches.contains(tier)) {
            continue;
        }
        Json sameClaim{
            {"op", "test"}, {"path", "/metadata/uid"}, {"value", textAt(*claim, "/metadata/uid")}};
        Json grow{{"op", "replace"}, {"path", kRequest}, {"value", sizeOf(sizeGiB)}};
        out.push_back({.apiVersion = "v1",
                       .kind = "PersistentVolumeClaim",
                       .namespace_ = textAt(*claim, "/metadata/namespace"),
                       .name = textAt(*claim, "/metadata/name"),
                       .subresource = "",
                       .operations = Json::array({std::move(sameClaim), std::move(grow)})});
    }
    return out;
}

std::optional<Cause> growthProblem(const Observed& observed, const std::string& tier,
                                   int64_t sizeGiB) {
    auto volumes = volumesOf(observed, tier);
    bool small = std::any_of(volumes.begin(), volumes.end(),
                             [&](const Json* claim) { return hasToGrow(*claim, sizeGiB); });
    if (!small || !observed.refusedPatches.contains(tier)) {
        return std::nullopt;
    }
    return Cause{.reason = "VolumeCannotGrow",
                 .subject = "",
                 .detail = observed.refusedPatches.at(tier) +
                           "; set `allowVolumeExpansion: true` in the StorageClass",
                 .since = "",
                 .needsHelp = true};
}

}  // namespace plan
