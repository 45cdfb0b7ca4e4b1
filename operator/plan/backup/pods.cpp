#include "plan/backup/pods.h"

#include "api/labels.h"
#include "plan/backup/repository.h"
#include "plan/common/names.h"
#include "plan/pod/pod_template.h"
#include "plan/stateful/stateful_set.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;

constexpr int64_t kStartingDeadlineSeconds = 3600;
// A finished pod keeps its PVC, which for a rehearsal is a full copy of the data.
constexpr int64_t kKeepRehearsalSeconds = 3600;

Json labelsOf(const ScalableApp& app, const char* role) {
    Json out = labelsFor(app, backupTierOf(app));
    out[api::kRoleLabel] = role;
    return out;
}

Json dataMount() {
    return Json::array({{{"name", "data"}, {"mountPath", "/data"}}});
}

// The members' ServiceAccount, so that one cloud identity covers every pod that uses the bucket.
api::Overrides overridesOf(const ScalableApp& app) {
    auto out = app.database->backup->overrides;
    if (out.serviceAccountName.empty()) {
        out.serviceAccountName = databaseName(app);
    }
    return out;
}

base::Result<Json> repositoryPod(const ScalableApp& app, const std::string& image) {
    const auto& backup = *app.database->backup;
    auto secrets = bucketMounts(app);
    Json container{
        {"ports",
         Json::array({{{"name", "admin"}, {"containerPort", kPatroniPort}, {"protocol", "TCP"}}})},
        {"readinessProbe", adminProbe("/status", 3, 2, 5)},
        {"livenessProbe", adminProbe("/status", 5, 10, 6)}};
    if (!backup.bucket) {
        container["volumeMounts"] = dataMount();
        secrets.push_back({.name = "encryption",
                           .secret = encryptionSecretName(app),
                           .optional = !backup.encryptionSecretName.empty()});
    }
    secrets.push_back({.name = "ca", .secret = databaseCaName(app)});
    return bundlePod(app, {.labels = labelsOf(app, kRepositoryRole),
                           .image = image,
                           .container = kBackupContainer,
                           .module = "backup.repository",
                           .settings = {{"repository", repositorySettings(app)},
                                        {"retentionDays", backup.retentionDays},
                                        {"members", hostOf(app, databaseName(app))},
                                        {"dataDirectory", kDataDirectory},
                                        {"sockets", kSocketDirectory},
                                        {"volumePath", "/data/repository"},
                                        {"tlsNames", tlsNamesOf(app, repositoryName(app))}},
                           .resources = proxyResources(backup.resources),
                           .secrets = std::move(secrets),
                           .containerFields = std::move(container),
                           .overrides = overridesOf(app)});
}

base::Result<Json> schedulePod(const ScalableApp& app, const std::string& image) {
    const auto& backup = *app.database->backup;
    return bundlePod(app, {.labels = labelsOf(app, kScheduleRole),
                           .image = image,
                           .container = kBackupContainer,
                           .module = "backup.request",
                           .arguments = {hostOf(app, repositoryName(app)), "now"},
                           .resources = proxyResources(backup.resources),
                           .podFields = {{"restartPolicy", "Never"}},
                           .overrides = overridesOf(app)});
}

base::Result<Json> rehearsalPod(const ScalableApp& app, const std::string& image,
                                const Observed& observed) {
    const auto& backup = *app.database->backup;
    auto secrets = bucketMounts(app);
    if (!bundleSignsApart(app, observed)) {
        secrets.push_back({.name = "ca", .secret = databaseCaName(app)});
    } else if (!backup.bucket) {
        secrets.push_back({.name = "restore-ca", .secret = databaseCaName(app)});
    }
    return bundlePod(app,
                     {.labels = labelsOf(app, kRehearsalRole),
                      .image = image,
                      .container = kBackupContainer,
                      .module = "backup.rehearsal",
                      .settings = {{"repository", repositorySettings(app)},
                                   {"dataDirectory", kDataDirectory},
                                   {"query", backup.rehearsal.query}},
                      .postgresImage = memberImage(app, observed),
                      .resources = proxyResources(backup.resources),
                      .secrets = std::move(secrets),
                      .containerFields = {{"volumeMounts", dataMount()}},
                      .podFields = {{"restartPolicy", "Never"},
                                    {"volumes", Json::array({temporaryDataVolume(app, observed)})}},
                      .overrides = overridesOf(app)});
}

Json cronJobOf(const ScalableApp& app, const std::string& name, const std::string& schedule,
               Json job) {
    const Json labels = job["template"]["metadata"]["labels"];
    Json out = childOf(app, "batch/v1", "CronJob", name, backupTierOf(app));
    out["spec"] = {{"schedule", schedule},
                   {"concurrencyPolicy", "Forbid"},
                   {"startingDeadlineSeconds", kStartingDeadlineSeconds},
                   {"successfulJobsHistoryLimit", 1},
                   {"failedJobsHistoryLimit", 1},
                   {"jobTemplate", {{"metadata", {{"labels", labels}}}, {"spec", std::move(job)}}}};
    if (const auto& zone = app.database->backup->timeZone; !zone.empty()) {
        out["spec"]["timeZone"] = zone;
    }
    return out;
}

// A StatefulSet cannot change its volumes, and its name has room for two more letters.
const char* suffixOf(const api::Backup& backup) {
    if (!backup.bucket) {
        return "";
    }
    const auto store = backup.bucket->store;
    return store == api::Store::S3 ? "-s3" : store == api::Store::Gcs ? "-gs" : "-az";
}

}  // namespace

MemberSet backupSet(const ScalableApp& app) {
    const auto& backup = *app.database->backup;
    return {.tier = backupTierOf(app),
            .id = kRepositoryRole,
            .name = repositoryName(app) + suffixOf(backup),
            .binding = "",
            .size = 1,
            .storageGiB = backup.bucket ? 0 : backup.storage.sizeGiB,
            .storageClass = backup.storage.storageClassName,
            .labels = {{api::kRoleLabel, kRepositoryRole}}};
}

std::string rehearsalName(const ScalableApp& app) {
    return app.name + "-rehearsal" + numberInNames(app);
}

base::Result<std::vector<Json>> backupWorkloads(const ScalableApp& app, const Observed& observed) {
    const auto& backup = *app.database->backup;
    const auto image = bundleImage(app, observed);
    auto repository = repositoryPod(app, image);
    auto schedule = schedulePod(app, image);
    auto rehearsal = rehearsalPod(app, image, observed);
    for (const auto* pod : {&repository, &schedule, &rehearsal}) {
        if (!*pod) {
            return base::fail(pod->error().message);
        }
    }
    followServiceAccount(app, *repository);
    const auto set = backupSet(app);
    Json members =
        statefulSet(app, set, observeSet(set, observed),
                    {.replicas = 1, .pod = std::move(*repository), .keepsTemplate = false});
    // Whatever `deletionPolicy` says: after the database's PVCs are deleted it has the only copy.
    if (!backup.bucket) {
        members["spec"]["persistentVolumeClaimRetentionPolicy"]["whenDeleted"] = "Retain";
    }
    Json rehearsals = cronJobOf(app, rehearsalName(app), backup.rehearsal.schedule,
                                {{"backoffLimit", 0},
                                 {"activeDeadlineSeconds", backup.rehearsal.timeoutSeconds},
                                 {"ttlSecondsAfterFinished", kKeepRehearsalSeconds},
                                 {"template", std::move(*rehearsal)}});
    const bool hasBackup =
        observed.assumeServing || base::at(app.lastStatus, "/backup/last") != nullptr;
    rehearsals["spec"]["suspend"] = !backup.rehearsal.enabled || !hasBackup;
    return std::vector<Json>{std::move(members),
                             cronJobOf(app, repositoryName(app), backup.schedule,
                                       {{"backoffLimit", 3}, {"template", std::move(*schedule)}}),
                             std::move(rehearsals)};
}

}  // namespace plan
