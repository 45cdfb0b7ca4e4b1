#include "cli/everyday/processes.h"

#include "plan/common/children.h"
#include "plan/plan.h"

namespace cli {

std::map<std::string, base::Json> processTemplates(const api::ScalableApp& app) {
    std::map<std::string, base::Json> out;
    for (const auto& [object] : plan::objectsOf(app).intents) {
        const bool isScheduled = base::viewAt(object, "/kind") == "CronJob";
        const auto* pod =
            base::at(object, isScheduled ? "/spec/jobTemplate/spec/template" : "/spec/template");
        if (pod == nullptr) {
            continue;
        }
        const std::string tier(plan::tierOf(object));
        if (tier == "web" || tier == "migration") {
            out.try_emplace(tier, *pod);
        } else if (tier == "workers" || tier == "jobs") {
            // Workers and jobs have objects named APP-worker-NAME and APP-job-NAME.
            auto name = base::textAt(object, "/metadata/name").substr(app.name.size() + 1);
            out.try_emplace(name.replace(name.find('-'), 1, "/"), *pod);
        }
    }
    return out;
}

}  // namespace cli
