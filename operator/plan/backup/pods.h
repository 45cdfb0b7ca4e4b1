// The backup pod and the CronJobs.
//
//   auto workloads = plan::backupWorkloads(db, observed);
//
// Thread safety: pure functions.
#pragma once

#include <string>
#include <vector>

#include "base/result.h"
#include "plan/database/bundle.h"
#include "plan/stateful/member_set.h"

namespace plan {

// Values of the role label.
inline constexpr const char* kRepositoryRole = "repository";
inline constexpr const char* kScheduleRole = "schedule";
inline constexpr const char* kRehearsalRole = "rehearsal";

// A set of one pod. With `s3` it has no PVC and another name, because claim templates are immutable.
MemberSet backupSet(const Cluster& db);

std::string rehearsalName(const Cluster& db);

// Whether the backup pod stores the copies of the bucket's files on its volume.
bool servesFiles(const Cluster& db);

// The error of these two: `backup.overrides` cannot be applied.
base::Result<base::Json> filesCronJob(const Cluster& db, const Observed& observed);
base::Result<std::vector<base::Json>> backupWorkloads(const Cluster& db, const Observed& observed);

// A container in the template of an existing StatefulSet. Null: there is none.
const base::Json* plannedContainer(const Observed& observed, const std::string& set,
                                   const char* name);

}  // namespace plan
