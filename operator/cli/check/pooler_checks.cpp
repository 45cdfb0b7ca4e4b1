#include "cli/check/pooler_checks.h"

#include <chrono>
#include <string>
#include <utility>

#include "api/labels.h"
#include "api/pod.h"
#include "cli/common/pod_state.h"
#include "plan/database/names.h"
#include "reconcile/resources.h"

namespace cli {

Check poolingCheck(const load::Statements& statements) {
    if (const auto obstacle = load::poolingObstacle(statements); !obstacle.empty()) {
        return {Verdict::Warning, obstacle, load::kPoolingRemedy};
    }
    if (!statements.problem.empty()) {
        return {Verdict::Warning,
                "not checked whether the statements would work with transaction pooling",
                statements.problem};
    }
    return {Verdict::Good, "no session state that transaction pooling would erase is on record",
            ""};
}

std::vector<Check> poolerChecks(const Globals& globals, const NamedApp& named,
                                const api::ScalableApp& app) {
    // In `Transaction` mode, the status already reports lost session state. Release 0.8 writes no
    // mode to the status, so before an upgrade this check reports the state that the pooler will
    // erase.
    if (!app.database || base::textAt(app.lastStatus, "/pooler/mode") == api::kTransactionMode) {
        return {};
    }
    const auto pods =
        named.client.list(*reconcile::childType("v1", "Pod"),
                          {.namespace_ = app.namespace_,
                           .labelSelector = std::string(api::kAppLabel) + "=" + app.name},
                          {});
    if (!pods) {
        return {poolingCheck({.problem = pods.error().str()})};
    }
    std::vector<base::Json> members;
    for (const auto& object : pods->items) {
        if (auto pod = object->json();
            api::isReadyPod(pod) && labelOf(pod, api::kTierLabel) == plan::kDatabaseTier) {
            members.push_back(std::move(pod));
        }
    }
    if (members.empty()) {
        return {};
    }
    const auto kubectl = Kubectl::find(globals, named.session);
    if (!kubectl) {
        return {poolingCheck({.problem = kubectl.error().message})};
    }
    return {
        poolingCheck(load::StatementReader(kubectl, members, std::chrono::seconds(0)).finish())};
}

}  // namespace cli
