#include "plan/stateful/volumes.h"

#include <algorithm>

#include "base/quantity.h"
#include "base/text.h"
#include "plan/common/children.h"
#include "plan/common/names.h"
#include "plan/common/patches.h"
#include "plan/common/requeue.h"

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

Json newClaim(const MemberSet& set) {
    Json out{{"apiVersion", "v1"},
             {"kind", "PersistentVolumeClaim"},
             {"metadata", {{"name", "data"}}},
             {"spec",
              {{"accessModes", {"ReadWriteOnce"}},
               {"volumeMode", "Filesystem"},
               {"resources", {{"requests", {{"storage", sizeOf(set.storageGiB)}}}}}}}};
    if (!set.storageClass.empty()) {
        out["spec"]["storageClassName"] = set.storageClass;
    }
    return out;
}

// Empty while the driver is within its usual time.
std::string whyNotResized(const Json& claim, base::WallTime now, TierState& out) {
    constexpr std::chrono::minutes kUsualTime{5};
    constexpr size_t kLongestMessage = 300;
    const auto& conditions = base::arrayAt(claim, "/status/conditions");
    if (conditions.empty()) {
        return "no storage driver has begun to resize it; check that the driver can expand volumes";
    }
    std::string why;
    for (const auto& condition : conditions) {
        const auto type = textAt(condition, "/type");
        const auto message =
            base::oneLine(base::cutUtf8(textAt(condition, "/message"), kLongestMessage));
        auto text = type;
        if (!message.empty()) {
            text.append(": ").append(message);
        }
        base::WallTime since;
        if (type.ends_with("ResizeError")) {
            return text;
        }
        if (base::parseTime(textAt(condition, "/lastTransitionTime"), since) &&
            now < since + kUsualTime) {
            sooner(out.requeueAfter, untilAfter(since + kUsualTime, now));
        } else {
            why = text;
        }
    }
    return why;
}

void warnIfStuck(const Json& claim, base::WallTime now, TierState& out) {
    const auto capacity = textAt(claim, "/status/capacity/storage");
    const auto has = base::Quantity::parse(capacity);
    const auto wants = base::Quantity::parse(textAt(claim, kRequest));
    const auto why = has && wants && *has < *wants ? whyNotResized(claim, now, out) : "";
    if (why.empty()) {
        return;
    }
    const auto name = textAt(claim, "/metadata/name");
    out.warnings.push_back({.reason = "VolumeNotResized",
                            .message = "PVC " + name + " has " + capacity + " of the " +
                                       textAt(claim, kRequest) + " that it requests (" + why +
                                       "): kubectl -n " + textAt(claim, "/metadata/namespace") +
                                       " describe pvc " + name});
}

}  // namespace

std::vector<Json> claimTemplates(const MemberSet& set, const SetView& view) {
    const auto* present = view.statefulSet;
    std::vector<Json> out;
    if (present != nullptr) {
        for (const auto& claim : base::arrayAt(*present, "/spec/volumeClaimTemplates")) {
            out.push_back(claim);
            out.back().erase("status");
        }
    }
    if (out.empty()) {
        out.push_back(newClaim(set));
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

int64_t wholeMiB(const base::Quantity& size) {
    return static_cast<int64_t>(size.nanos() / 1'000'000'000 >> 20);
}

std::optional<int64_t> capacityMiB(const base::Json& claim) {
    const auto capacity = base::Quantity::parse(base::textAt(claim, "/status/capacity/storage"));
    return capacity ? std::optional(wholeMiB(*capacity)) : std::nullopt;
}

int64_t largestGiB(const std::vector<const Json*>& claims) {
    int64_t out = 0;
    for (const auto* claim : claims) {
        if (auto size = base::Quantity::parse(textAt(*claim, kRequest))) {
            out = std::max(out, wholeMiB(*size) / 1024);
        }
    }
    return out;
}

void growVolumes(const MemberSet& set, const SetView& view, const Observed& observed,
                 TierIntents& out) {
    for (const auto* claim : view.claims) {
        if (!hasToGrow(*claim, set.storageGiB) ||
            observed.refusedPatches.contains(tierIn(set.tier))) {
            continue;
        }
        const Json grow{{"op", "replace"}, {"path", kRequest}, {"value", sizeOf(set.storageGiB)}};
        out.patches.push_back(patchOf(*claim, {grow}));
    }
}

std::optional<Cause> growthProblem(const MemberSet& set, const SetView& view,
                                   const Observed& observed) {
    bool small = std::any_of(view.claims.begin(), view.claims.end(),
                             [&](const Json* claim) { return hasToGrow(*claim, set.storageGiB); });
    if (!small || !observed.refusedPatches.contains(tierIn(set.tier))) {
        return std::nullopt;
    }
    return Cause{.reason = "VolumeCannotGrow",
                 .subject = "",
                 .detail = observed.refusedPatches.at(tierIn(set.tier)) +
                           "; set `allowVolumeExpansion: true` in the StorageClass",
                 .since = "",
                 .needsHelp = true};
}

void warnOfStuckResizes(const std::string& tier, const Observed& observed, TierState& out) {
    for (const auto& child : observed.children) {
        if (base::viewAt(child, "/kind") == "PersistentVolumeClaim" && tierOf(child) == tier) {
            warnIfStuck(child, observed.now, out);
        }
    }
}

}  // namespace plan
