#include "plan/release/id_mark.h"

#include <optional>

#include "plan/common/annotations.h"
#include "plan/common/children.h"
#include "plan/release/candidate.h"

namespace plan {
namespace {

using base::Json;

// The marks are not hexadecimal digits, so a marked id differs from every plain digest.
constexpr char kMarkOfTimeouts = 't';
constexpr char kMarkOfNoTimeouts = 'n';

// Returns the value with the plain digest, or nothing without an id. The canary's id is on its pods.
std::optional<bool> unmarkedValueOf(const Json& deployment) {
    const auto* pod = base::at(deployment, "/spec/template");
    if (pod == nullptr || base::viewAt(deployment, "/kind") != "Deployment") {
        return std::nullopt;
    }
    const auto id =
        annotationOf(tierOf(deployment) == kCanaryTier ? *pod : deployment, kReleaseIdAnnotation);
    if (id.empty()) {
        return std::nullopt;
    }
    if (id.front() == kMarkOfTimeouts || id.front() == kMarkOfNoTimeouts) {
        return id.front() == kMarkOfNoTimeouts;
    }
    return !annotationOf(*pod, "scalableapp.dev/pg-service.conf").empty();
}

}  // namespace

// The canary's id is read first, so that a test whose id has no mark goes on.
bool deploymentsHaveUnmarkedTimeouts(const Observed& observed) {
    for (const auto& children : {childrenOf(observed, kCanaryTier), liveWebDeployments(observed)}) {
        for (const auto* child : children) {
            if (const auto value = unmarkedValueOf(*child)) {
                return *value;
            }
        }
    }
    return false;
}

// Without a canary, the id only identifies the release that measurements belong to.
std::string withTimeoutsMark(const api::ScalableApp& app, std::string digest, bool unmarked) {
    if (app.web.canary && app.libpqTimeouts != unmarked) {
        digest.front() = app.libpqTimeouts ? kMarkOfTimeouts : kMarkOfNoTimeouts;
    }
    return digest;
}

}  // namespace plan
