#include "plan/migration/migration.h"

#include <algorithm>
#include <iterator>

#include "plan/diff.h"
#include "plan/migration/state.h"
#include "plan/workload/children.h"
#include "plan/workload/names.h"
#include "plan/workload/notes.h"
#include "plan/workload/pod_template.h"
#include "plan/workload/program_pod.h"
#include "plan/workload/release.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;
using base::textAt;

// Of earlier releases.
constexpr size_t kMostKept = 10;

// It would fail without the servers that it is to change. Backpressure does not hold it back:
// the release may bring the workers that end it.
bool boundServersServe(const ScalableApp& app, const Observed& observed) {
    return std::all_of(tiers().begin(), tiers().end(), [&](const Tier& tier) {
        if (tier.bindings == nullptr || !tier.wanted(app)) {
            return true;
        }
        auto state = tier.state(app, observed);
        return state.serving || state.backpressure;
    });
}

base::Result<Json> jobOf(const ScalableApp& app) {
    auto pod = taskPod(app, {.tier = kMigrationTier,
                             .command = app.migration->command,
                             .timeoutSeconds = app.migration->timeoutSeconds});
    if (!pod) {
        return base::fail(pod.error().message);
    }
    Json out = childOf(app, "batch/v1", "Job", migrationName(app), kMigrationTier);
    // A pod that had to leave its node has not failed.
    Json moved{
        {"action", "Ignore"},
        {"onPodConditions", Json::array({{{"type", "DisruptionTarget"}, {"status", "True"}}})}};
    out["spec"] = {{"backoffLimit", 0},
                   {"podFailurePolicy", {{"rules", Json::array({std::move(moved)})}}},
                   {"template", std::move(*pod)}};
    return out;
}

std::vector<const Json*> jobsOf(const Observed& observed) {
    auto out = childrenOf(observed, kMigrationTier);
    std::erase_if(out, [](const Json* child) {
        return textAt(*child, "/kind") != "Job" ||
               base::at(*child, "/metadata/deletionTimestamp") != nullptr;
    });
    std::sort(out.begin(), out.end(), [](const Json* a, const Json* b) {
        return textAt(*a, "/metadata/creationTimestamp") >
               textAt(*b, "/metadata/creationTimestamp");
    });
    return out;
}

// What is done already, of whatever release.
std::vector<const Json*> keptOf(const std::vector<const Json*>& jobs) {
    std::vector<const Json*> out;
    std::copy_if(jobs.begin(), jobs.end(), std::back_inserter(out),
                 [](const Json* job) { return endedAs(*job, "Complete") != nullptr; });
    out.resize(std::min(out.size(), kMostKept));
    return out;
}

bool isOutdated(const Json& wanted, const Json& job) {
    return endedAs(job, "Failed") != nullptr && noteOn(job, kHashAnnotation) != intentHash(wanted);
}

TierIntents intents(const ScalableApp& app, const Observed& observed) {
    TierIntents out;
    auto job = jobOf(app);
    if (!job) {
        out.problem = invalidPatch(job.error().message);
        return out;
    }
    out.staying = keptOf(jobsOf(observed));
    const auto* present = findChild(observed, "Job", migrationName(app));
    if (present == nullptr) {
        if (observed.assumeServing || boundServersServe(app, observed)) {
            out.objects.push_back(std::move(*job));
        }
    } else if (!isOutdated(*job, *present)) {
        // What a Job runs cannot be changed.
        out.staying.push_back(present);
    }
    return out;
}

bool wanted(const ScalableApp& app) {
    return app.migration.has_value();
}

}  // namespace

Tier migrationTier() {
    return {.name = kMigrationTier,
            .condition = "Migrated",
            .wanted = wanted,
            .intents = intents,
            .state = migrationState,
            .remedies = {{"MigrationFailed",
                          "mend what its log tells; to run it again as it is: kubectl -n $NS "
                          "delete jobs -l $PODS"}}};
}

}  // namespace plan
