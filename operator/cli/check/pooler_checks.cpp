#include "cli/check/pooler_checks.h"

#include <chrono>
#include <string>
#include <utility>

#include "api/labels.h"
#include "api/pod.h"
#include "cli/common/pod_state.h"
#include "plan/database/names.h"
#include "plan/pooler/binding.h"
#include "reconcile/resources.h"

namespace cli {

Check poolingCheck(const load::Statements& statements) {
    if (const auto obstacle = load::poolingObstacle(statements); !obstacle.empty()) {
        return {Verdict::Warning, obstacle, load::kPoolingRemedy};
    }
    if (!statements.problem.empty()) {
        return {Verdict::Warning, "not checked whether the statements would work through a pooler",
                statements.problem};
    }
    return {Verdict::Good, "no session-level advisory lock or LISTEN is on record", ""};
}

std::vector<Check> statementProtectionChecks(const api::ScalableApp& app) {
    if (!app.database || !app.database->pooler ||
        app.database->pooler->mode != api::kTransactionMode) {
        return {};
    }
    const auto state = base::textAt(app.lastStatus, "/pooler/statementProtection");
    const auto seeStatus = "see `kubectl scalableapp status " + app.name + "`";
    if (state == "Enabled") {
        return {{Verdict::Good, "the pooler's pods confirm its statement protection", ""}};
    }
    if (state != "Disabled") {
        return {{Verdict::Warning, "no pod has confirmed the pooler's statement protection",
                 seeStatus}};
    }
    return {{Verdict::Warning,
             "the pooler's statement protection is off, so some drivers can run other clients' "
             "statements",
             app.database->pooler->statementProtection.value_or(false)
                 ? seeStatus + " for the restarts that it needs"
                 : std::string(plan::kDriverSettings) +
                       "; then set `database.pooler.statementProtection: Enabled`"}};
}

std::vector<Check> poolerChecks(const Globals& globals, const NamedApp& named,
                                const api::ScalableApp& app) {
    if (!app.database || app.database->pooler || app.database->sharding) {
        return statementProtectionChecks(app);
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
