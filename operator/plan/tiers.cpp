#include "plan/backup/backup.h"
#include "plan/bucket/bucket.h"
#include "plan/cache/cache.h"
#include "plan/canary/canary.h"
#include "plan/cdn/cdn.h"
#include "plan/copy/copy.h"
#include "plan/database/database.h"
#include "plan/database/external.h"
#include "plan/database/regions/regions.h"
#include "plan/database/sharding/sharding.h"
#include "plan/exposure/exposure.h"
#include "plan/jobs/jobs.h"
#include "plan/loadbalancer/load_balancer.h"
#include "plan/maintenance/maintenance.h"
#include "plan/migration/migration.h"
#include "plan/pooler/pooler.h"
#include "plan/queue/queue.h"
#include "plan/recreate/recreate.h"
#include "plan/tier.h"
#include "plan/web/web.h"
#include "plan/workers/workers.h"

namespace plan {

// In the order in which they are made and in which their causes are told: the other way round than
// requests come by them.
const std::vector<Tier>& tiers() {
    static const std::vector<Tier> kTiers{
        databaseTier(),  externalDatabaseTier(),
        regionsTier(),   poolerTier(),
        shardingTier(),  cacheTier(),
        queueTier(),     bucketTier(),
        copyTier(),      recreateTier(),
        migrationTier(), canaryTier(),
        webTier(),       workersTier(),
        jobsTier(),      loadBalancerTier(),
        cdnTier(),       exposureTier(),
        backupTier(),    maintenanceTier(),
    };
    return kTiers;
}

bool runsRelease(const Tier& tier) {
    const std::string_view name = tier.name;
    return name == "web" || name == "workers";
}

std::string fieldOfTier(const std::string& name) {
    for (const auto& tier : tiers()) {
        if (tier.name == name && tier.field != nullptr) {
            return tier.field;
        }
    }
    return name;
}

}  // namespace plan
