#include "plan/older_servers.h"

#include <algorithm>
#include <boost/algorithm/string/join.hpp>

#include "base/json.h"
#include "plan/common/annotations.h"
#include "plan/common/children.h"
#include "plan/database/names.h"
#include "plan/stateful/kept_template.h"
#include "plan/tier.h"

namespace plan {
namespace {

bool belongsToServerTier(const base::Json& child) {
    const auto name = tierOf(child);
    return std::ranges::any_of(tiers(), [&](const Tier& tier) {
        return tier.name == name && tier.pods && tier.pods->role == PodRole::Server;
    });
}

}  // namespace

std::set<std::string> olderServers(const std::vector<base::Json>& children) {
    const auto isOlder = [](const base::Json& workload) {
        return !isScaledToZero(workload) && !isManageableRelease(templateRelease(workload));
    };
    // The connection pooler counts as outdated if the database pods are. Both run the same version
    // of the operator's programs, but operator 0.8 does not record that version on the pooler.
    const bool hasOlderMembers = std::ranges::any_of(children, [&](const base::Json& child) {
        return base::viewAt(child, "/kind") == "StatefulSet" && tierOf(child) == kDatabaseTier &&
               isOlder(child);
    });
    std::set<std::string> out;
    for (const auto& child : children) {
        const auto kind = base::viewAt(child, "/kind");
        if (kind == "StatefulSet" && isOlder(child) && belongsToServerTier(child)) {
            out.insert("statefulset/" + base::textAt(child, "/metadata/name"));
        } else if (kind == "Deployment" && (hasOlderMembers || isOlder(child)) &&
                   belongsToServerTier(child)) {
            out.insert("deployment/" + base::textAt(child, "/metadata/name"));
        } else if (kind == "Pod") {
            // A StatefulSet's template can be current while an unfinished restart has left some of
            // its pods on an older version. So check the operator version in each pod's annotation
            // too, and report the pod's StatefulSet.
            const auto bundle = annotationOf(child, kBundleAnnotation);
            if (!bundle.empty() && !isManageableRelease(bundle)) {
                const auto name = base::textAt(child, "/metadata/name");
                out.insert("statefulset/" + name.substr(0, name.rfind('-')));
            }
        }
    }
    return out;
}

std::string stepsForOlderServers(const api::ScalableApp& app,
                                 const std::vector<base::Json>& children) {
    const auto servers = olderServers(children);
    if (servers.empty()) {
        return "";
    }
    const auto where = " -n " + app.namespace_;
    const std::string previous = kPreviousRelease;
    return "the operator only observes, because these servers are older than " + previous + ": " +
           boost::algorithm::join(servers, ", ") + ". Return to the operator and plugin " +
           previous + ", run `kubectl scalableapp restart " + app.name + where +
           " --pending`, and upgrade again. Or accept an outage, and let them start again on "
           "their volumes: kubectl scale --replicas=0" +
           where + " " + boost::algorithm::join(servers, " ");
}

}  // namespace plan
