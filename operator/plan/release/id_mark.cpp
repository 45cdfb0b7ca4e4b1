#include "plan/release/id_mark.h"

#include <optional>

#include "plan/common/annotations.h"
#include "plan/common/children.h"
#include "plan/release/candidate.h"

namespace plan {
namespace {

using base::Json;

// The letters that replace a release id's first digit to encode `libpqTimeouts`. They are not
// hexadecimal digits, so such an id differs from every plain hash.
constexpr char kMarkOfTimeouts = 't';
constexpr char kMarkOfNoTimeouts = 'n';

// Returns the `libpqTimeouts` value that an id without a letter means, judging by this Deployment.
// Returns nullopt if the Deployment has no release id. A canary's id is on its pod template.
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

// The canary's Deployment is read first, so that the id of a release under test does not change.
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

// The id gets a letter only with `web.canary`. Without canary releases, the id is only a label on
// measurements, so it need not change when `libpqTimeouts` does.
std::string withTimeoutsMark(const api::ScalableApp& app, std::string digest, bool unmarked) {
    if (app.web.canary && app.libpqTimeouts != unmarked) {
        digest.front() = app.libpqTimeouts ? kMarkOfTimeouts : kMarkOfNoTimeouts;
    }
    return digest;
}

}  // namespace plan
