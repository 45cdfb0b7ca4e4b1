#include "plan/stateful/scratch_volumes.h"

#include <string>

#include "api/object.h"
#include "base/text.h"
#include "plan/common/annotations.h"
#include "plan/common/children.h"

namespace plan {
namespace {

constexpr const char* kEvictableVolumes =
    "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes";

// Lists the emptyDir volumes that the operator itself adds. Other emptyDir volumes come from the
// user's `overrides`, and are left out because they may hold data that the user wants to keep.
std::string scratchVolumesOf(const base::Json& pod) {
    std::vector<std::string> names;
    for (const auto& volume : base::arrayAt(pod, "/spec/volumes")) {
        const auto name = base::viewAt(volume, "/name");
        if (volume.contains("emptyDir") && (name == "patroni" || name == "tmp" || name == "data")) {
            names.emplace_back(name);
        }
    }
    return base::join(names, ",");
}

}  // namespace

std::vector<AnnotationPatch> scratchVolumeAnnotations(const Observed& observed) {
    std::vector<AnnotationPatch> out;
    for (const auto& pod : observed.children) {
        if (base::viewAt(pod, "/kind") != "Pod" || api::isDeleting(pod)) {
            continue;
        }
        const auto owner = api::controllerOf(pod);
        const auto* set = owner.kind == "StatefulSet"
                              ? findChild(observed, "StatefulSet", std::string(owner.name))
                              : nullptr;
        const auto* podTemplate = set == nullptr ? nullptr : base::at(*set, "/spec/template");
        if (podTemplate == nullptr || !annotationOf(*podTemplate, kEvictableVolumes).empty()) {
            continue;
        }
        const auto scratch = scratchVolumesOf(pod);
        const auto wanted = base::intAt(*set, "/spec/replicas") > 1 ? scratch : "";
        // A value that the operator did not write belongs to a user or a webhook, and is left
        // alone.
        const auto present = annotationOf(pod, kEvictableVolumes);
        if (present != wanted && (present.empty() || present == scratch)) {
            out.push_back(annotationPatch(pod, kEvictableVolumes, wanted));
        }
    }
    return out;
}

}  // namespace plan
