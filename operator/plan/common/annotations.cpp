#include "plan/common/annotations.h"

#include "plan/common/children.h"

namespace plan {

std::string annotationOf(const base::Json& object, const std::string& annotation) {
    const auto* notes = base::at(object, "/metadata/annotations");
    return notes == nullptr ? "" : notes->value(annotation, "");
}

AnnotationPatch annotationPatch(const base::Json& object, const std::string& annotation,
                                const std::string& value) {
    return {.apiVersion = base::textAt(object, "/apiVersion"),
            .kind = base::textAt(object, "/kind"),
            .namespace_ = base::textAt(object, "/metadata/namespace"),
            .name = base::textAt(object, "/metadata/name"),
            .uid = base::textAt(object, "/metadata/uid"),
            .annotation = annotation,
            .value = value};
}

void annotatePods(const Observed& observed, const std::string& tier, const std::string& annotation,
                  const std::string& value, TierIntents& out) {
    for (const auto* child : childrenOf(observed, tier)) {
        bool going = base::at(*child, "/metadata/deletionTimestamp") != nullptr;
        if (base::stringAt(*child, "/kind") == "Pod" && annotationOf(*child, annotation) != value &&
            !going) {
            out.annotations.push_back(annotationPatch(*child, annotation, value));
        }
    }
}

}  // namespace plan
