// Facts about the database's members that only the backup tier needs.
#pragma once

#include <optional>

#include "plan/database/cluster.h"

namespace plan {

// Whether the cluster was created with the setting `asksAboutEarlierBackups`. Returns nothing if no
// primary answers.
std::optional<bool> asksAboutEarlierBackups(const Cluster& db, const Observed& observed);

// Keeps the pod of a Job that opens the data on that data's CPU architecture (architecture.h).
void pinToData(const Cluster& db, const Observed& observed, base::Json& pod);

// Returns how many processes pgBackRest may run in a container with these resources.
int64_t backupProcesses(const base::Json& resources);
int64_t backupProcessesOfMembers(const Cluster& db);

// Sets the process count as a variable of the named container, unless the count is the default or a
// patch has set the variable.
void setBackupProcesses(int64_t count, const char* container, base::Json& pod);
bool hasBackupProcesses(const base::Json& container);

}  // namespace plan
