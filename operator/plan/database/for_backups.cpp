#include "plan/database/for_backups.h"

#include <algorithm>
#include <string>

#include "base/quantity.h"
#include "plan/database/pods.h"
#include "plan/stateful/volumes.h"

namespace plan {
namespace {

constexpr const char* kBackupProcessesVariable = "SCALABLEAPP_BACKUP_PROCESSES";
constexpr int64_t kLeastBackupProcesses =
    2;  // the default in operator/patroni/backup/pgbackrest.py

}  // namespace

// Allows two processes per CPU, because each spends part of its time waiting for the backup
// repository. The CPUs are those in the container's resources, not all CPUs of the node.
int64_t backupProcesses(const base::Json& resources) {
    constexpr int64_t kMostProcesses = 16;
    constexpr int64_t kMiBPerProcess = 256;
    const auto request = base::textAt(resources, "/requests/cpu");
    const auto cpu =
        base::Quantity::parse(request.empty() ? base::textAt(resources, "/limits/cpu") : request);
    int64_t out = cpu ? static_cast<int64_t>(cpu->nanos() / 500'000'000) : 0;
    if (const auto memory = base::Quantity::parse(base::textAt(resources, "/limits/memory"))) {
        out = std::min(out, wholeMiB(*memory) / kMiBPerProcess);
    }
    return std::clamp(out, kLeastBackupProcesses, kMostProcesses);
}

int64_t backupProcessesOfMembers(const Cluster& db) {
    return backupProcesses(memberResources(db.spec.resources));
}

void setBackupProcesses(int64_t count, const char* container, base::Json& pod) {
    for (auto& one : pod["spec"]["containers"]) {
        if (count > kLeastBackupProcesses && base::viewAt(one, "/name") == container &&
            !hasBackupProcesses(one)) {
            one["env"].push_back(
                {{"name", kBackupProcessesVariable}, {"value", std::to_string(count)}});
        }
    }
}

bool hasBackupProcesses(const base::Json& container) {
    const auto& variables = base::arrayAt(container, "/env");
    return std::ranges::any_of(variables, [](const base::Json& one) {
        return base::viewAt(one, "/name") == kBackupProcessesVariable;
    });
}

}  // namespace plan
