// The status of backups. backup.cpp describes each field.
#pragma once

#include "api/status/fields.h"

namespace api {

struct FileCopy {
    std::string name = {};
    std::string startedAt = {};
    std::string finishedAt = {};
    std::optional<int64_t> files = {};
    std::optional<int64_t> bytes = {};
    std::optional<int64_t> storedBytes = {};
    void declare(StatusFields& f);
};

struct FileCopies {
    bool running = false;
    std::optional<int64_t> count = {};
    std::string earliest = {};
    std::string earlierUntil = {};
    std::optional<base::WallTime> missedSince = {};
    Part<FileCopy> last = {};
    void declare(StatusFields& f);
};

struct BackupCredentials {
    std::string backupPod = {};
    std::string primary = {};
    void declare(StatusFields& f);
};

struct LastBackup {
    std::string name = {};
    std::string type = {};
    std::string startedAt = {};
    std::string finishedAt = {};
    std::optional<int64_t> databaseBytes = {};
    std::optional<int64_t> storedBytes = {};
    void declare(StatusFields& f);
};

struct BackupGap {
    std::string from = {};
    std::string to = {};
    std::string missing = {};
    void declare(StatusFields& f);
};

struct BackedUpDatabase {
    int64_t number = 0;
    std::optional<int64_t> majorVersion = {};
    std::string earliest = {};
    std::string latest = {};
    bool replaced = false;
    void declare(StatusFields& f);
};

SA_WORDS(RepositoryRelation, Same, Earlier, Other);

struct OtherRepository {
    std::string name = {};
    std::string lastBackupAt = {};
    std::optional<int64_t> databaseBytes = {};
    std::optional<RepositoryRelation> database = {};
    void declare(StatusFields& f);
};

struct RehearsalStatus {
    std::string job = {};
    bool passed = false;
    std::string message = {};
    std::string backup = {};
    std::string finishedAt = {};
    std::optional<int64_t> seconds = {};
    void declare(StatusFields& f);
};

struct BackupStatus {
    Part<FileCopies> files = {};
    std::string location = {};
    std::string path = {};
    Part<BackupCredentials> credentials = {};
    std::string pod = {};
    bool running = false;
    std::optional<int64_t> count = {};
    std::string earliest = {};
    std::string latest = {};
    std::optional<base::WallTime> missedSince = {};
    Part<LastBackup> last = {};
    std::vector<BackupGap> gaps = {};
    std::vector<BackedUpDatabase> databases = {};
    std::vector<OtherRepository> otherRepositories = {};
    bool decisionNeeded = false;
    std::optional<int64_t> usedPercent = {};
    Part<RehearsalStatus> rehearsal = {};
    void declare(StatusFields& f);
};

}  // namespace api
