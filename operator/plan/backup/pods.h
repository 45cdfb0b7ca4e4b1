// Builds the backup pod's StatefulSet and the CronJobs of the backup tier.
#pragma once

#include <string>
#include <vector>

#include "base/result.h"
#include "plan/database/bundle.h"
#include "plan/stateful/member_set.h"

namespace plan {

// The values of the role label in the backup tier.
inline constexpr const char* kRepositoryRole = "repository";
inline constexpr const char* kScheduleRole = "schedule";
inline constexpr const char* kRehearsalRole = "rehearsal";

// Describes the backup pod's StatefulSet. If the backups go to a bucket, the StatefulSet has no
// PVC. It then also has another name, because volume claim templates are immutable.
MemberSet backupSet(const Cluster& db);

std::string rehearsalName(const Cluster& db);

// Whether the backup pod's volume also stores the backups of the files in `spec.bucket`.
bool servesFiles(const Cluster& db);

// Both functions return an error if `backup.overrides` cannot be applied.
base::Result<base::Json> filesCronJob(const Cluster& db, const Observed& observed);
base::Result<std::vector<base::Json>> backupWorkloads(const Cluster& db, const Observed& observed);

// Returns the named container in the template of an existing StatefulSet, or null if there is none.
const base::Json* plannedContainer(const Observed& observed, const std::string& set,
                                   const char* name);

}  // namespace plan
