// The status of the database and its pooler. database.cpp describes each field.
#pragma once

#include "api/status/fields.h"

namespace api {

SA_WORDS(TlsInForce, Off, Optional, Required);

struct RestoredDatabase {
    std::string backup = {};
    std::string targetTime = {};
    std::string lastTransactionAt = {};
    std::string finishedAt = {};
    int64_t seconds = 0;
    void declare(StatusFields& f);
};

SA_WORDS(ImportStep, Checking, Copying, Following, CuttingOver, Done, Cancelled);

struct ImportStatus {
    std::optional<ImportStep> step = {};
    std::optional<int64_t> tables = {};
    std::optional<int64_t> copiedTables = {};
    std::optional<int64_t> lagMiB = {};
    std::optional<int64_t> copies = {};
    std::string slot = {};
    std::string request = {};
    void declare(StatusFields& f);
};

struct FailedUpgrade {
    int64_t to = 0;
    std::string image = {};
    std::string message = {};
    void declare(StatusFields& f);
};

SA_WORDS(MemberRole, Primary, SynchronousStandby, Standby, StandbyLeader);

// The WAL that a former primary wrote and that its successor never received.
struct DivergedWal {
    std::string path = {};
    int64_t bytes = 0;
    int64_t keptBytes = 0;
    std::optional<int64_t> commits = {};
    void declare(StatusFields& f);
};

struct MemberStatus {
    std::string name = {};
    std::optional<MemberRole> role = {};
    std::string state = {};
    std::string zone = {};
    std::string bundleVersion = {};
    std::string login = {};
    std::optional<int64_t> timeline = {};
    std::optional<int64_t> lagMiB = {};
    Part<DivergedWal> divergedWal = {};
    void declare(StatusFields& f);
};

struct DatabaseStatus {
    int64_t replicas = 0;
    int64_t ready = 0;
    std::string summary = {};
    std::string primary = {};
    std::string primaryZone = {};
    std::string synchronousStandby = {};
    bool writesWithoutStandby = false;
    int64_t timeline = 0;
    std::optional<int64_t> lagMiB = {};
    std::optional<TlsInForce> tls = {};
    std::vector<std::string> secrets = {};
    Part<RestoredDatabase> restored = {};
    Part<ImportStatus> import = {};
    int64_t majorVersion = 0;
    int64_t keptMajorVersion = 0;
    std::string keptImage = {};
    Part<FailedUpgrade> failedUpgrade = {};
    std::vector<MemberStatus> members = {};
    void declare(StatusFields& f);
};

struct ExternalDatabaseStatus {
    std::string secretName = {};
    void declare(StatusFields& f);
};

SA_WORDS(PoolMode, Session, Transaction);

struct PoolerStatus {
    int64_t replicas = 0;
    int64_t ready = 0;
    std::string summary = {};
    std::optional<bool> bound = {};
    std::optional<PoolMode> mode = {};
    int64_t poolSize = 0;
    bool keepsMode = false;
    void declare(StatusFields& f);
};

}  // namespace api
