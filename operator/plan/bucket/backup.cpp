#include "plan/bucket/backup.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/quantity.h"
#include "plan/backup/repository.h"
#include "plan/bucket/address.h"
#include "plan/bucket/restore.h"
#include "plan/common/polls.h"
#include "plan/database/bundle.h"
#include "plan/pod/pod_template.h"

namespace plan {
namespace {

using base::Json;

// A container that runs a program of operator/patroni/backup/files on the bucket's volume.
struct FileProgram {
    std::string container;
    std::string module;
    std::vector<std::string> arguments;  // the volume's path is appended to these
    std::vector<SecretMount> secrets;
    std::optional<Json> password = {};
    bool needsIdentity = false;  // whether the program logs in to a cloud with the pod's identity
};

SecretMount authorityMount(const std::string& secret) {
    return {.name = "authority", .secret = secret, .optional = true, .onlyKey = "ca.crt"};
}

// Returns the sidecar that backs up the application's uploaded files. Its pod also serves the
// uploads, and must start even if a backup Secret is missing. So the Secret mounts are optional.
FileProgram copierOf(const api::ScalableApp& app) {
    const auto db = clusterOf(app);
    const auto& backup = *db.spec.backup;
    auto secrets = bucketMounts(db);
    if (!backup.bucket) {
        secrets = {{.name = "encryption", .secret = encryptionSecretName(app), .optional = true},
                   authorityMount(databaseCaName(app))};
    }
    return {.container = kBackupContainer,
            .module = "scalableapp.backup.files.copier",
            .arguments = {base::dumpJson(contract::toJson(repositorySettings(db))),
                          std::to_string(backup.retentionDays)},
            .secrets = std::move(secrets),
            .password = std::make_optional<Json>(filesPassword(app.name)),
            .needsIdentity = backup.bucket && backup.bucket->secretName.empty()};
}

FileProgram restorerOf(const api::ScalableApp& app) {
    const auto& restore = *app.database->restore;
    auto settings = *restoreSettings(clusterOf(app));
    FileProgram out{.container = kRestoreContainer,
                    .module = kRestoreModule,
                    .arguments = {},
                    .secrets = restoreMounts(restore),
                    .needsIdentity = restore.bucket && restore.bucket->secretName.empty()};
    if (restore.bucket) {
        settings.source.ownUid = app.uid;
    } else {
        const auto passphrase = restore.encryptionSecretName.empty()
                                    ? backupName(restore.application)
                                    : restore.encryptionSecretName;
        settings.source.encryptionSecretName = passphrase;
        out.secrets = {{.name = "restore-encryption", .secret = passphrase, .optional = true},
                       authorityMount(*settings.source.caSecretName)};
        // The Secret with the password of the file backups is optional, because the application
        // being restored has none if it never backed up files.
        out.password.emplace(filesPassword(restore.application));
        (*out.password)["valueFrom"]["secretKeyRef"]["optional"] = true;
    }
    out.arguments = {base::dumpJson(contract::toJson(settings))};
    return out;
}

// Returns the resources of the container that backs up or restores the files. restic holds all
// entries of a folder in memory, and the default memory limit is enough for 200,000 entries.
Json fileProgramResources(const api::ScalableApp& app) {
    constexpr const char* kUsualLimit = "1536Mi";
    const auto given = app.database->backup ? app.database->backup->resources : api::Resources{};
    Json out = proxyResources(given);
    const auto limit = base::Quantity::parse(base::textAt(out, "/limits/memory"));
    const auto usual = base::Quantity::parse(kUsualLimit);
    if (!given.limits.contains("memory") && limit && usual && *limit < *usual) {
        out["limits"]["memory"] = kUsualLimit;
    }
    return out;
}

// Returns the ServiceAccount with which the database's backups log in to the cloud provider.
std::string identityAccount(const api::ScalableApp& app) {
    const auto& backup = app.database->backup;
    return backup && !backup->overrides.serviceAccountName.empty()
               ? backup->overrides.serviceAccountName
               : databaseName(app);
}

// Adds a container to `pod` that backs up or restores the bucket's files. The pod also runs the S3
// gateway, which must not read the backup credentials. So the Secrets are in separate volumes that
// only the new container mounts.
void addFileProgram(const api::ScalableApp& app, const Observed& observed, FileProgram program,
                    const char* list, Json& pod) {
    Json environment = Json::array({{{"name", "TMPDIR"}, {"value", "/cache"}}});
    if (program.password) {
        environment.push_back(*program.password);
    }
    program.arguments.emplace_back(kBucketVolumePath);
    const Json cache{{"name", "cache"}, {"emptyDir", Json::object()}};
    const Json cacheMount{{"name", "cache"}, {"mountPath", "/cache"}};
    // bundlePod() cannot fail here, because there is no pod template patch.
    Json alone = bundlePod(app, {.labels = Json::object(),
                                 .image = bucketImage(observed),
                                 .container = program.container,
                                 .module = program.module,
                                 .arguments = program.arguments,
                                 .resources = fileProgramResources(app),
                                 .secrets = program.secrets,
                                 .containerFields = {{"env", std::move(environment)},
                                                     {"volumeMounts", Json::array({cacheMount})}},
                                 .podFields = {{"volumes", Json::array({cache})}}})
                     .value();
    const auto prefixed = [&](Json named) {
        named["name"] = program.container + "-" + base::textAt(named, "/name");
        return named;
    };
    for (const auto& volume : alone["spec"]["volumes"]) {
        pod["spec"]["volumes"].push_back(prefixed(volume));
    }
    Json& container = alone["spec"]["containers"][0];
    for (auto& mount : container["volumeMounts"]) {
        mount = prefixed(mount);
    }
    container["volumeMounts"].push_back({{"name", "data"}, {"mountPath", kBucketVolumePath}});
    pod["spec"][list].push_back(std::move(container));
    if (program.needsIdentity) {
        pod["spec"]["serviceAccountName"] = identityAccount(app);
        pod["metadata"]["annotations"]["eks.amazonaws.com/skip-containers"] = kBucketContainer;
        followServiceAccount(app, pod);
    }
}

Json inputsOfProgram(const api::ScalableApp& app, const FileProgram& program) {
    Json out{{"arguments", program.arguments}};
    if (const auto& backup = app.database->backup) {
        out["requests"] = backup->resources.requests;
        out["limits"] = backup->resources.limits;
    }
    if (program.needsIdentity) {
        out["account"] = identityAccount(app);
        followServiceAccount(app, out);
    }
    return out;
}

}  // namespace

void addFileBackup(const api::ScalableApp& app, const Observed& observed, Json& pod) {
    if (restoresFiles(app)) {
        addFileProgram(app, observed, restorerOf(app), "initContainers", pod);
    }
    if (copiesFiles(app)) {
        addFileProgram(app, observed, copierOf(app), "containers", pod);
    }
}

Json fileBackupInputs(const api::ScalableApp& app) {
    Json out;
    if (restoresFiles(app)) {
        out["restore"] = inputsOfProgram(app, restorerOf(app));
    }
    if (copiesFiles(app)) {
        out["copier"] = inputsOfProgram(app, copierOf(app));
    }
    return out;
}

bool fileBackupIsRunning(const Observed& observed) {
    return std::ranges::any_of(answersTo(observed, kFilesPoll), [](const auto& one) {
        const auto report = base::parseJson(one.second->body);
        return report && base::boolAt(*report, "/running").value_or(false);
    });
}

}  // namespace plan
