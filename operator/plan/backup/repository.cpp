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
std::string folderOf(const Cluster& db) {
    return db.number == 0 ? "" : "/" + db.id();
}

}  // namespace

std::string bucketPath(const ScalableApp& app, const api::Bucket& bucket) {
    return (bucket.path.empty() ? "" : bucket.path + "/") + app.namespace_ + "/" + app.name +
           (app.uid.empty() ? "" : "/" + app.uid);
}

std::string repositoryPath(const Cluster& db, const api::Bucket& bucket) {
    return bucketPath(db.app, bucket) + folderOf(db);
}

std::string encryptionSecretName(const ScalableApp& app) {
    const auto& name = app.database->backup->encryptionSecretName;
    return name.empty() ? backupName(app.name) : name;
}

Json repositorySettings(const Cluster& db) {
    Json out{{"encryptionSecretName", encryptionSecretName(db.app)}};
    if (const auto& bucket = db.spec.backup->bucket) {
        out[api::fieldOf(bucket->store)] = bucketSettings(*bucket, repositoryPath(db, *bucket));
    } else {
        out["host"] = hostOf(db.app, repositoryName(db));
    }
    const std::string id = intentHash(out);
    out["id"] = id;
    return out;
}

std::vector<SecretMount> bucketMounts(const Cluster& db) {
    std::vector<SecretMount> out;
    if (const auto& bucket = db.spec.backup->bucket) {
        addBucketMounts("", *bucket, encryptionSecretName(db.app), out);
    }
    return out;
}

std::optional<Json> repositoryReport(const Cluster& db, const Observed& observed) {
    for (const auto& [pod, answer] : answersTo(observed, kBackupPoll)) {
        auto report = base::parseJson(answer->body);
        if (report && base::textAt(*report, "/id") == base::textAt(repositorySettings(db), "/id")) {
            return std::make_optional<Json>(std::move(report).value());
        }
    }
    return std::nullopt;
}

bool repositoryIsWritable(const Cluster& db, const Observed& observed) {
    const auto report = repositoryReport(db, observed);
    return report && base::boolAt(*report, "/writable").value_or(false);
}

std::vector<SecretMount> memberBackupMounts(const Cluster& db) {
    auto out = db.spec.backup ? bucketMounts(db) : std::vector<SecretMount>();
    if (const auto& restore = db.spec.restore) {
        if (restore->bucket) {
            addBucketMounts("restore-", *restore->bucket, restore->encryptionSecretName, out);
        } else {
            out.push_back({.name = "restore-ca", .secret = caOfSource(*restore), .optional = true});
        }
    }
    return out;
}

Json restoreSettings(const Cluster& db) {
    const auto& restore = *db.spec.restore;
    Json source{{"host", hostOf(db.app, backupName(restore.application) + numberInNames(db))},
                {"caSecretName", caOfSource(restore)}};
    if (restore.bucket) {
        source = {{api::fieldOf(restore.bucket->store),
                   bucketSettings(*restore.bucket, restore.bucket->path)},
                  {"encryptionSecretName", restore.encryptionSecretName}};
        if (db.number != 0) {
            source["folder"] = folderOf(db);
        }
    }
    return {{"source", std::move(source)},
            {"targetTime", restore.targetTime},
            {"for", db.app.namespace_ + "/" + db.app.name}};
}

}  // namespace plan
