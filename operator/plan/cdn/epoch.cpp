#include "plan/cdn/epoch.h"

#include <algorithm>
#include <cstdlib>
#include <map>

#include "api/object.h"
#include "api/pod.h"
#include "plan/cdn/groups.h"
#include "plan/common/annotations.h"
#include "plan/common/children.h"
#include "plan/common/region.h"
#include "plan/common/rollout.h"
#include "plan/common/web_groups.h"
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
                   return textAt(*child, "/kind") != "Pod" || isPastItsTime(*child, now_) ||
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

// The content's part of the epoch that the edges were given last; empty: none was.
std::string contentBefore(const Observed& observed) {
    for (const auto* child : childrenOf(observed, kEdgeTier)) {
        auto epoch = annotationOf(*child, kEpochAnnotation);
        if (textAt(*child, "/kind") == "Deployment" && !epoch.empty()) {
            return epoch.substr(0, kPartLength);
        }
    }
    return "";
}

}  // namespace

Epoch epochOf(const ScalableApp& app, const Observed& observed) {
    Content content(app, observed);
    // The web pods cannot be compared with the spec then, and they stay as they are.
    const bool held = app.hold.unrecorded;
    Epoch out{.value = "", .settled = observed.assumeServing || held || content.settled()};
    std::string before = out.settled && !held ? "" : contentBefore(observed);
    // Edges that are added during a rollout fill from old pods, so its end has to purge them too.
    if (before.empty() && !out.settled && content.hasPods()) {
        before = digestOf({{"before", content.digest()}});
    }
    out.value = (before.empty() ? content.digest() : before) + "-" +
                digestOf({{"purge", (app.cdn ? app.cdn->purgeToken : "") + purgeOfRegions(app)}});
    return out;
}

}  // namespace plan
