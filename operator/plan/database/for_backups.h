// What only the backup tier needs to know about the members.
//
//   if (plan::asksAboutEarlierBackups(db, observed) == true) { ... }
//
// Thread safety: pure functions.
#pragma once

#include <optional>

#include "plan/database/cluster.h"

namespace plan {

// Whether the stored settings have that mark of their creation. Empty: no primary answers.
std::optional<bool> asksAboutEarlierBackups(const Cluster& db, const Observed& observed);

// Keeps the pod of a Job that opens the data on that data's CPU architecture (architecture.h).
void pinToData(const Cluster& db, const Observed& observed, base::Json& pod);

// How many processes pgBackRest may run in a container with these resources.
int64_t backupProcesses(const base::Json& resources);
int64_t backupProcessesOfMembers(const Cluster& db);

// Passes that number to a container of the template, unless it is the default or a patch has set it.
void setBackupProcesses(int64_t count, const char* container, base::Json& pod);
bool hasBackupProcesses(const base::Json& container);

}  // namespace plan
