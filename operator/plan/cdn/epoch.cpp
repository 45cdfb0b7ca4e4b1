#include "plan/cdn/epoch.h"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <optional>
#include <set>

#include "api/object.h"
#include "api/pod.h"
#include "plan/cdn/groups.h"
#include "plan/common/annotations.h"
#include "plan/common/children.h"
#include "plan/common/region.h"
#include "plan/common/rollout.h"
#include "plan/common/web_groups.h"
#include "plan/common/worker_routes.h"
#include "plan/diff.h"
#include "plan/pod/pod_resources.h"
#include "plan/pod/web_pods.h"
#include "plan/root_cause.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;
using base::textAt;

constexpr size_t kPartLength = 8;
constexpr const char* kRevision = "deployment.kubernetes.io/revision";

std::string digestOf(const Json& content) {
    return intentHash(content).substr(0, kPartLength);
}

int64_t edgeRevisionOf(const Json& deployment) {
    return std::strtoll(annotationOf(deployment, kRevision).c_str(), nullptr, 10);
}

// The web tier as it is, against what its pods are to be.
class Content {
  public:
    Content(const ScalableApp& app, const Observed& observed)
        : app_(app), now_(observed.now), children_(childrenOf(observed, kWebTier)) {
        for (const auto* child : children_) {
            auto kind = textAt(*child, "/kind");
            if (kind == "ReplicaSet") {
                replicaSets_[textAt(*child, "/metadata/uid")] = child;
            } else if (kind == "Deployment") {
                deployments_[textAt(*child, "/metadata/uid")] = child;
            }
        }
    }

    bool settled() const {
        auto groups = webGroups(app_);
        return std::all_of(groups.begin(), groups.end(),
                           [&](const WebGroup& group) { return rolledOut(group); }) &&
               std::all_of(children_.begin(), children_.end(), [&](const Json* child) {
                   return textAt(*child, "/kind") != "Pod" || hasExpiredGracePeriod(*child, now_) ||
                          isCurrent(*child);
               });
    }

    bool hasPods() const {
        return std::ranges::any_of(
            children_, [](const Json* child) { return base::viewAt(*child, "/kind") == "Pod"; });
    }

    std::string digest() const {
        auto pod = webTemplate(app_, "");
        Json content = pod ? withoutResources(*pod).at("spec") : Json();
        if (pod) {
            // Where pods run, and with what, says nothing of what they answer.
            content.erase("topologySpreadConstraints");
        }
        int64_t revision = 0;
        for (const auto& group : webGroups(app_)) {
            const auto* deployment = find(group.name);
            revision = std::max(revision, deployment == nullptr ? 0 : edgeRevisionOf(*deployment));
        }
        return digestOf({{"content", content}, {"revision", revision}});
    }

  private:
    const Json* find(const std::string& name) const {
        for (const auto& [uid, deployment] : deployments_) {
            if (textAt(*deployment, "/metadata/name") == name) {
                return deployment;
            }
        }
        return nullptr;
    }

    // Every pod of a Deployment raises this question, and the answer builds a whole template.
    bool isAsked(const Json& deployment) const {
        auto [answer, first] = asked_.try_emplace(&deployment, false);
        if (first) {
            auto pod = webTemplate(app_, zoneOf(deployment));
            const auto* there = base::at(deployment, "/spec/template");
            // Only the digest shows that the spec has removed something from the template.
            const auto digest = annotationOf(deployment, kDigestAnnotation);
            answer->second = pod && there != nullptr && !differs(*pod, *there) &&
                             (digest.empty() || digest == digestWithoutResources(*pod));
        }
        return answer->second;
    }

    bool rolledOut(const WebGroup& group) const {
        const auto* deployment = find(group.name);
        return deployment != nullptr && isAsked(*deployment) && hasOnlyCurrentPods(*deployment);
    }

    bool isCurrent(const Json& pod) const {
        auto set = replicaSets_.find(std::string(api::controllerOf(pod).uid));
        const Json* deployment = nullptr;
        if (set != replicaSets_.end()) {
            auto found = deployments_.find(std::string(api::controllerOf(*set->second).uid));
            deployment = found == deployments_.end() ? nullptr : found->second;
        }
        if (deployment != nullptr) {
            return isAsked(*deployment) &&
                   edgeRevisionOf(*set->second) == edgeRevisionOf(*deployment);
        }
        return answersTheSame(pod);
    }

    // Of a Deployment that is gone: by what it runs.
    bool answersTheSame(const Json& pod) const {
        auto wanted = webTemplate(app_, "");
        const auto& runs = api::mainContainer(pod);
        if (!wanted || runs.empty()) {
            return false;
        }
        const auto& asked = api::mainContainer(*wanted);
        return std::all_of(kContent.begin(), kContent.end(), [&](const char* field) {
            return asked.value(field, Json()) == runs.value(field, Json());
        });
    }

    inline static const std::vector<const char*> kContent{"image", "command", "args", "env"};

    const ScalableApp& app_;
    base::WallTime now_;
    std::vector<const Json*> children_;
    std::map<std::string, const Json*> replicaSets_;
    std::map<std::string, const Json*> deployments_;
    mutable std::map<const Json*, bool> asked_;
};

// Returns the epoch that the edges were given last, or "" if there was none.
std::string epochBefore(const Observed& observed) {
    for (const auto* child : childrenOf(observed, kEdgeTier)) {
        auto epoch = annotationOf(*child, kEpochAnnotation);
        if (textAt(*child, "/kind") == "Deployment" && !epoch.empty()) {
            return epoch;
        }
    }
    return "";
}

// Returns the revision of each HTTP worker, or nothing while a pod of an earlier revision may answer.
std::optional<Json> settledWorkerRevisions(const Observed& observed) {
    Json revisions = Json::object();
    std::map<std::string, int64_t> revisionByUid;
    std::vector<const Json*> children;
    for (const auto& child : observed.children) {
        if (isOfHttpWorker(child)) {
            children.push_back(&child);
        }
    }
    for (const auto* child : children) {
        if (textAt(*child, "/kind") == "Deployment") {
            if (!hasOnlyCurrentPods(*child)) {
                return std::nullopt;
            }
            revisions[textAt(*child, "/metadata/name")] = edgeRevisionOf(*child);
            revisionByUid[textAt(*child, "/metadata/uid")] = edgeRevisionOf(*child);
        }
    }
    std::set<std::string> earlierSets;
    for (const auto* child : children) {
        const auto current = revisionByUid.find(std::string(api::controllerOf(*child).uid));
        if (current != revisionByUid.end() && current->second != edgeRevisionOf(*child)) {
            earlierSets.insert(textAt(*child, "/metadata/uid"));
        }
    }
    if (std::ranges::any_of(children, [&](const Json* child) {
            return earlierSets.contains(std::string(api::controllerOf(*child).uid)) &&
                   !hasExpiredGracePeriod(*child, observed.now);
        })) {
        return std::nullopt;
    }
    return revisions;
}

// Returns the epoch's third part with its hyphen, or "" without HTTP workers. It is separate, so that
// a worker's stuck rollout holds up no purge after a rollout of the web pods.
std::string workersPart(const Observed& observed, const std::string& last) {
    constexpr size_t kTwoParts = 2 * kPartLength + 1;
    const auto revisions = settledWorkerRevisions(observed);
    if (!revisions) {
        return last.substr(std::min(last.size(), kTwoParts));
    }
    return revisions->empty() ? "" : "-" + digestOf(*revisions);
}

}  // namespace

Epoch epochOf(const ScalableApp& app, const Observed& observed) {
    Content content(app, observed);
    const std::string last = epochBefore(observed);
    // The web pods cannot be compared with the spec then, and they stay as they are.
    const bool held = app.hold.unrecorded;
    Epoch out{.value = "", .settled = observed.assumeServing || held || content.settled()};
    std::string before = out.settled && !held ? "" : last.substr(0, kPartLength);
    // Edges that are added during a rollout fill from old pods, so its end has to purge them too.
    if (before.empty() && !out.settled && content.hasPods()) {
        before = digestOf({{"before", content.digest()}});
    }
    out.value = (before.empty() ? content.digest() : before) + "-" +
                digestOf({{"purge", (app.cdn ? app.cdn->purgeToken : "") + purgeOfRegions(app)}}) +
                workersPart(observed, last);
    return out;
}

}  // namespace plan
