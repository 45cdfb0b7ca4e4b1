#include "plan/common/release.h"

#include "api/condition.h"
#include "plan/common/children.h"
#include "plan/diff.h"

namespace plan {

using base::Json;

std::string migrationName(const api::ScalableApp& app) {
    constexpr size_t kDigits = 10;
    std::string release =
        intentHash({{"image", app.web.image}, {"command", app.migration->command}});
    return app.name + "-migration-" + release.substr(0, kDigits);
}

const Json* endedAs(const Json& job, const char* how) {
    for (const auto& condition : base::arrayAt(job, "/status/conditions")) {
        if (base::textAt(condition, "/type") == how &&
            base::textAt(condition, "/status") == api::kTrue) {
            return &condition;
        }
    }
    return nullptr;
}

bool mayRollOut(const api::ScalableApp& app, const Observed& observed) {
    if (!app.migration || observed.assumeServing) {
        return true;
    }
    const auto* job = findChild(observed, "Job", migrationName(app));
    return job != nullptr && endedAs(*job, "Complete") != nullptr;
}

}  // namespace plan
