#include "plan/backup/repository.h"

#include "plan/common/polls.h"
#include "plan/diff.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;

Json bucketSettings(const api::Bucket& bucket, const std::string& path) {
    Json out{{"endpoint", bucket.endpoint},
             {"bucket", bucket.bucket},
             {"region", bucket.region},
             {"path", path},
             {"secretName", bucket.secretName}};
    if (bucket.store == api::Store::Azure) {
        out["account"] = bucket.account;
    }
    return out;
}

// Optional: a member must start even if one of these Secrets has been deleted.
void addBucketMounts(const std::string& prefix, const api::Bucket& bucket,
                     const std::string& encryption, std::vector<SecretMount>& out) {
    if (!bucket.secretName.empty()) {
        out.push_back({.name = prefix + api::fieldOf(bucket.store),
                       .secret = bucket.secretName,
                       .optional = true});
    }
    out.push_back({.name = prefix + "encryption", .secret = encryption, .optional = true});
}

std::string caOfSource(const api::Restore& restore) {
    ScalableApp source;
    source.name = restore.application;
    return databaseCaName(source);
}

// Within that of cluster 0, so that one path restores all clusters.
std::string folderOf(const ScalableApp& app) {
    return clusterOf(app) == 0 ? "" : "/" + clusterId(app);
}

}  // namespace

std::string bucketPath(const ScalableApp& app, const api::Bucket& bucket) {
    return (bucket.path.empty() ? "" : bucket.path + "/") + app.namespace_ + "/" + app.name +
           (app.uid.empty() ? "" : "/" + app.uid) + folderOf(app);
}

std::string encryptionSecretName(const ScalableApp& app) {
    const auto& name = app.database->backup->encryptionSecretName;
    return name.empty() ? backupName(app.name) : name;
}

Json repositorySettings(const ScalableApp& app) {
    Json out{{"encryptionSecretName", encryptionSecretName(app)}};
    if (const auto& bucket = app.database->backup->bucket) {
        out[api::fieldOf(bucket->store)] = bucketSettings(*bucket, bucketPath(app, *bucket));
    } else {
        out["host"] = hostOf(app, repositoryName(app));
    }
    const std::string id = intentHash(out);
    out["id"] = id;
    return out;
}

std::vector<SecretMount> bucketMounts(const ScalableApp& app) {
    std::vector<SecretMount> out;
    if (const auto& bucket = app.database->backup->bucket) {
        addBucketMounts("", *bucket, encryptionSecretName(app), out);
    }
    return out;
}

std::optional<Json> repositoryReport(const ScalableApp& app, const Observed& observed) {
    for (const auto& [pod, answer] : answersTo(observed, kBackupPoll)) {
        auto report = base::parseJson(answer->body);
        if (report &&
            base::textAt(*report, "/id") == base::textAt(repositorySettings(app), "/id")) {
            return std::make_optional<Json>(std::move(report).value());
        }
    }
    return std::nullopt;
}

bool repositoryIsWritable(const ScalableApp& app, const Observed& observed) {
    const auto report = repositoryReport(app, observed);
    return report && base::boolAt(*report, "/writable").value_or(false);
}

std::vector<SecretMount> memberBackupMounts(const ScalableApp& app) {
    auto out = app.database->backup ? bucketMounts(app) : std::vector<SecretMount>();
    if (const auto& restore = app.database->restore) {
        if (restore->bucket) {
            addBucketMounts("restore-", *restore->bucket, restore->encryptionSecretName, out);
        } else {
            out.push_back({.name = "restore-ca", .secret = caOfSource(*restore), .optional = true});
        }
    }
    return out;
}

Json restoreSettings(const ScalableApp& app) {
    const auto& restore = *app.database->restore;
    Json source{{"host", hostOf(app, backupName(restore.application) + numberInNames(app))},
                {"caSecretName", caOfSource(restore)}};
    if (restore.bucket) {
        source = {{api::fieldOf(restore.bucket->store),
                   bucketSettings(*restore.bucket, restore.bucket->path)},
                  {"encryptionSecretName", restore.encryptionSecretName}};
        if (clusterOf(app) != 0) {
            source["folder"] = folderOf(app);
        }
    }
    return {{"source", std::move(source)},
            {"targetTime", restore.targetTime},
            {"for", app.namespace_ + "/" + app.name}};
}

}  // namespace plan
