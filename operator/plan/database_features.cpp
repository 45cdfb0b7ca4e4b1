#include "plan/backup/repository.h"
#include "plan/copy/copy.h"
#include "plan/database/feature.h"
#include "plan/database/regions/settings.h"
#include "plan/database/sharding/mover.h"
#include "plan/migration/guard_settings.h"
#include "plan/pooler/pooler.h"

namespace plan {

// Add a new feature at the end, so that the existing mounts keep their order in the pod template.
const std::vector<DatabaseFeature>& databaseFeatures() {
    static const std::vector<DatabaseFeature> kFeatures{backupFeature(),   poolerFeature(),
                                                        shardingFeature(), regionsFeature(),
                                                        guardFeature(),    maskFeature()};
    return kFeatures;
}

}  // namespace plan
