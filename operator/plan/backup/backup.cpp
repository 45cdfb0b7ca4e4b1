#include "plan/backup/backup.h"

#include "api/labels.h"
#include "api/pod.h"
#include "plan/backup/files.h"
#include "plan/backup/neighbors.h"
#include "plan/backup/pods.h"
#include "plan/backup/report.h"
#include "plan/backup/repository.h"
#include "plan/backup/state.h"
#include "plan/backup/volume.h"
#include "plan/common/children.h"
#include "plan/common/merge.h"
#include "plan/common/names.h"
#include "plan/common/network_policy.h"
#include "plan/common/polls.h"
#include "plan/common/region.h"
#include "plan/pod/pod_template.h"
#include "plan/stateful/secrets.h"
#include "plan/stateful/volumes.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;

constexpr std::chrono::seconds kPollEvery{15};

// Returns the backup tier's Kubernetes objects that stay in a standby region. Such a region takes
// no new backups, but keeps its existing ones.
std::vector<const Json*> lingering(const ScalableApp& app, const Observed& observed) {
    if (!app.database || !app.database->backup) {
        return {};
    }
    auto out = childrenOf(observed, kBackupTier);
    std::erase_if(out,
                  [](const Json* child) { return base::viewAt(*child, "/kind") == "CronJob"; });
    return out;
}

Json serviceOf(const Cluster& db) {
    auto port = [](const char* name, int64_t number) {
        return Json{{"name", name}, {"port", number}, {"targetPort", number}, {"protocol", "TCP"}};
    };
    Json selector = selectorFor(db.app, backupTierOf(db));
    selector[api::kRoleLabel] = kRepositoryRole;
    Json out = childOf(db.app, "v1", "Service", repositoryName(db), backupTierOf(db));
    out["spec"] = {
        {"selector", std::move(selector)},
        {"ports", Json::array({port("admin", kPatroniPort), port("pgbackrest", kPgBackRestPort)})}};
    if (servesFiles(db)) {
        out["spec"]["ports"].push_back(port("files", kFileServerPort));
    }
    return out;
}

// Returns the backup tier's NetworkPolicy. It admits the database pods of all applications in the
// namespace, because another application may restore from these backups.
Json policyOf(const Cluster& db, const Observed& observed) {
    std::vector<Opening> openings{
        {.from = podsWith(selectorFor(db.app, backupTierOf(db)))},
        {.ports = {kPgBackRestPort}, .from = podsWith({{api::kTierLabel, tierIn(db.tier())}})},
        {.ports = {kPatroniPort}, .from = operatorPods(observed.environment.operatorNamespace)}};
    if (servesFiles(db)) {
        openings.push_back(
            {.ports = {kFileServerPort}, .from = podsWith({{api::kTierLabel, kBucketTier}})});
    }
    return openOnly(db.app, repositoryName(db), backupTierOf(db), openings);
}

bool backupIsRunning(const Cluster& db, const Observed& observed) {
    const auto report = repositoryReport(db, observed);
    const auto files = servesFiles(db) ? backups::reportOf(kFilesPoll, db, observed) : std::nullopt;
    return (report && base::boolAt(*report, "/running").value_or(false)) ||
           (files && base::boolAt(*files, "/running").value_or(false));
}

std::map<std::string, double> lastBackupTime(const api::AppStatus& status) {
    base::WallTime finished;
    if (!base::parseTime(status.backup->last->finishedAt, finished)) {
        return {};
    }
    return {{"", std::chrono::duration<double>(finished.time_since_epoch()).count()}};
}

}  // namespace

bool takesBackups(const ScalableApp& app) {
    return app.database && app.database->backup && writesHere(app);
}

TierIntents backupIntents(const Cluster& db, const Observed& observed) {
    TierIntents out;
    const auto set = backupSet(db);
    const auto view = observeSet(set, observed);
    const auto name = backupName(db.app.name);
    if (db.spec.backup->encryptionSecretName.empty() &&
        secretMayBeMissing(observed, "StatefulSet", set.name, name)) {
        out.secrets.push_back(
            secretOf(db.app, name, kBackupTier, {{"passphrase", "${password:backup}"}}));
    }
    auto workloads = backupWorkloads(db, observed);
    if (!workloads) {
        out.problem = invalidPatch(workloads.error().message);
        return out;
    }
    out.objects = {serviceOf(db), policyOf(db, observed)};
    append(std::move(*workloads), out.objects);
    addFileIntents(db, observed, out);
    markUnusedVolumes(db, observed, out);
    growVolumes(set, view, observed, out);
    if (!backupIsRunning(db, observed)) {
        out.replaced = outdatedMembers(view);
    }
    return out;
}

std::vector<PodRequest> backupPolls(const Cluster& db, const Observed& observed) {
    auto pods = observeSet(backupSet(db), observed).pods;
    std::erase_if(pods, [](const Json* pod) { return !api::isReadyPod(*pod); });
    auto out = pollEach(
        pods, {.id = kBackupPoll, .port = kPatroniPort, .path = "/status", .every = kPollEvery});
    addFilePolls(db, observed, kPollEvery, out);
    return out;
}

Tier backupTier() {
    constexpr const char* kSeeLog = "see why: kubectl -n $NS logs -l $PODS --prefix";
    return {
        .name = kBackupTier,
        .condition = kBackupCondition,
        .pods = TierPods{.logsRank = 11},
        .field = "database.backup",
        .alsoSets = {kArchiveCondition, kRehearsalCondition},
        .wanted = takesBackups,
        .intents = ofFirstCluster<backupIntents>,
        .state = ofFirstCluster<backupState>,
        .lingering = lingering,
        .polls = ofFirstCluster<backupPolls>,
        .conditionMetrics =
            {{kBackupCondition, "scalableapp_backup_current",
              "1 while the database has a backup that is as recent as its schedule asks."},
             {kArchiveCondition, "scalableapp_archive_healthy",
              "1 while the WAL archive keeps up and has no recent gap."},
             {kRehearsalCondition, "scalableapp_rehearsal_passed",
              "1 if the last restore rehearsal passed."}},
        .statusMetrics = {backupVolumeMetric(),
                          {"scalableapp_last_backup_timestamp_seconds",
                           "When the newest backup of the database ended.", "", lastBackupTime}},
        .remedies = {
            {"RepositoryUnavailable", "correct `database.backup`, or the bucket and its keys"},
            {"SecretMissing", "create the Secret with the key that the message names"},
            {"WrongPassphrase",
             "put the passphrase that the repository was created with into its Secret"},
            {"BackupFailed", kSeeLog},
            {"BackupOverdue",
             "take one now, and see its result: kubectl scalableapp backup now $APP -n $NS"},
            {"ArchiveStalled",
             "make the repository reachable; to keep writing without it, raise "
             "`database.storage.sizeGiB` or set `database.backup.whenStalled` to KeepServing"},
            {"WalMissing",
             "a new backup starts by itself; `kubectl scalableapp backup list $APP -n $NS` "
             "shows the range that cannot be restored"},
            {"RehearsalFailed", kSeeLog}}};
}

}  // namespace plan
