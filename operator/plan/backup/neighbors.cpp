#include "plan/backup/neighbors.h"

#include <string>

#include "plan/backup/report.h"
#include "plan/common/annotations.h"
#include "plan/common/children.h"
#include "plan/database/for_backups.h"

namespace plan {
namespace {

using base::Json;
using base::textAt;

// On the members' StatefulSet. On the ScalableApp it would get into Git, and hide the next loss.
constexpr const char* kEarlierBackupsAnnotation = "scalableapp.dev/earlier-backups";

// Anybody who can write to the bucket chooses these names, and they become part of a command.
Json neighborsIn(const Json& from) {
    constexpr size_t kMostNeighbors = 8;
    Json out = Json::array();
    for (const auto& one : base::arrayAt(from, "/otherRepositories")) {
        const auto name = textAt(one, "/name");
        if (out.size() < kMostNeighbors && !name.empty() &&
            name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") == std::string::npos) {
            out.push_back(
                backups::bounded(one, {"name", "lastBackupAt", "database"}, {"databaseBytes"}));
        }
    }
    return out;
}

// Of several, the newest may be the empty database of an earlier attempt, so none is proposed.
std::string earlierRepositoryText(const Cluster& db, const Json& earlier) {
    const auto in = " -n " + db.app.namespace_;
    const auto& newest = earlier.front();
    const bool several = earlier.size() > 1;
    return std::string("this database started empty, and the bucket has backups of ") +
           (several ? "several earlier ones" : "an earlier one") + " of this name, the last from " +
           textAt(newest, "/lastBackupAt") +
           (newest.contains("databaseBytes") ? "" : " and with another passphrase") +
           ". To list them: kubectl scalableapp backup list " + db.app.name + in +
           ". To restore: kubectl scalableapp restore " + db.app.name + in + " --repository " +
           (several ? "UID" : textAt(newest, "/name")) +
           ". To keep this database: kubectl annotate --overwrite statefulset " + db.name() + in +
           " " + kEarlierBackupsAnnotation + "=ignore";
}

}  // namespace

void reportNeighbors(const Cluster& db, const Observed& observed, const std::optional<Json>& report,
                     TierState& out) {
    const auto& before = db.remembered.backup;
    const bool searched = report && report->contains("otherRepositories");
    if (!searched && before.location != textAt(out.summary, "/location")) {
        return;
    }
    Json earlier = Json::array();
    for (const auto& one : neighborsIn(searched ? *report : before.summary)) {
        out.summary["otherRepositories"].push_back(one);
        if (textAt(one, "/database") == "Earlier") {
            earlier.push_back(one);
        }
    }
    const auto* statefulSet = findChild(observed, "StatefulSet", db.name());
    if (earlier.empty() || (statefulSet != nullptr &&
                            annotationOf(*statefulSet, kEarlierBackupsAnnotation) == "ignore")) {
        return;
    }
    out.warnings.push_back(
        {.reason = "EarlierRepository", .message = earlierRepositoryText(db, earlier)});
    if (asksAboutEarlierBackups(db, observed).value_or(before.summary.contains("decisionNeeded"))) {
        out.summary["decisionNeeded"] = true;
    }
}

}  // namespace plan
