#include "plan/common/load_count.h"

namespace plan {
namespace {

// api::CauseStatus to people as well, who wonder why the count changes.
constexpr const char* kAnnotation = "scalableapp.dev/replicas-follow";

}  // namespace

void markLoadCount(base::Json& workload) {
    workload["metadata"]["annotations"][kAnnotation] = "backlog";
}

bool hasLoadCount(const base::Json& workload) {
    const auto* notes = base::at(workload, "/metadata/annotations");
    return notes != nullptr && notes->contains(kAnnotation);
}

}  // namespace plan
