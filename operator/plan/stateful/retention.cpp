#include "plan/stateful/retention.h"

#include <optional>
#include <utility>

#include "plan/common/children.h"
#include "plan/common/patches.h"

namespace plan {
namespace {

using base::Json;

constexpr const char* kWhenDeleted = "/spec/persistentVolumeClaimRetentionPolicy/whenDeleted";
constexpr const char* kWhenScaled = "/spec/persistentVolumeClaimRetentionPolicy/whenScaled";

// Returns the JSON pointer of the PVC's owner reference to the StatefulSet, or nothing if it has
// none.
std::optional<std::string> ownerEntryIn(const Json& claim, const Json& set) {
    if (base::viewAt(claim, "/kind") != "PersistentVolumeClaim") {
        return std::nullopt;
    }
    const auto& owners = base::arrayAt(claim, "/metadata/ownerReferences");
    for (size_t i = 0; i < owners.size(); ++i) {
        if (base::viewAt(owners[i], "/uid") == base::viewAt(set, "/metadata/uid")) {
            return "/metadata/ownerReferences/" + std::to_string(i);
        }
    }
    return std::nullopt;
}

}  // namespace

std::vector<Patch> retentionPatches(const api::ScalableApp& app, const Json& set,
                                    const Observed& observed) {
    std::vector<Patch> out;
    // Reset `whenScaled: Delete`, which a Redis StatefulSet restored from a backup may have.
    if (base::viewAt(set, kWhenScaled) == "Delete") {
        const Json retain{{"op", "replace"}, {"path", kWhenScaled}, {"value", "Retain"}};
        out.push_back(patchOf(set, {retain}));
    }
    if (app.deletionPolicy == api::DeletionPolicy::Delete ||
        base::viewAt(set, "/kind") != "StatefulSet") {
        return out;
    }
    if (base::viewAt(set, kWhenDeleted) == "Delete") {
        const Json retain{{"op", "replace"}, {"path", kWhenDeleted}, {"value", "Retain"}};
        out.push_back(patchOf(set, {retain}));
    }
    // Remove the PVCs' owner references, so that the PVCs outlive the StatefulSet. The policy
    // Retain is not enough, because Kubernetes then updates only the PVCs that have a pod.
    for (const auto& child : observed.children) {
        if (const auto entry = ownerEntryIn(child, set)) {
            const Json release{{"op", "remove"}, {"path", *entry}};
            out.push_back(patchOf(child, {uidTest(*entry + "/uid", set), release}));
        }
    }
    return out;
}

std::vector<std::string> claimsDeletedWith(const api::ScalableApp& app, const Json& set,
                                           const Observed& observed) {
    std::vector<std::string> out;
    for (const auto& child : observed.children) {
        if (app.deletionPolicy == api::DeletionPolicy::Delete && ownerEntryIn(child, set)) {
            out.push_back(base::textAt(child, "/metadata/name"));
        }
    }
    return out;
}

std::vector<std::string> claimsDeletedAt(int64_t replicas, const Json& set,
                                         const Observed& observed) {
    std::vector<std::string> out;
    const int64_t present = base::intAt(set, "/spec/replicas").value_or(0);
    // Only the cache tier deletes the PVCs of the members that it removes.
    for (int64_t i = replicas; i < present && tierOf(set) == "cache"; ++i) {
        auto name = base::textAt(set, "/spec/volumeClaimTemplates/0/metadata/name") + "-" +
                    base::textAt(set, "/metadata/name") + "-" + std::to_string(i);
        if (findChild(observed, "PersistentVolumeClaim", name) != nullptr) {
            out.push_back(std::move(name));
        }
    }
    return out;
}

}  // namespace plan
