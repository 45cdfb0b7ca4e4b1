// What a spec says about the application's database.
//
//   std::optional<api::Database> database;
//   api::readDatabase(spec, database, external);   // spec.database, with every default filled in
//
// Thread safety: plain values, pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "api/backup.h"
#include "api/database_moves.h"
#include "api/database_objects.h"
#include "api/default_images.h"
#include "api/fields.h"
#include "api/pod_fields.h"
#include "api/pooler.h"
#include "api/sharding.h"

namespace api {

// What a commit waits for: the choice between losing writes and refusing them, in the open.
enum class Durability {
    Synchronous,        // a standby has it, or there is no answer
    PreferSynchronous,  // a standby has it, unless none is there
    Asynchronous        // the primary has it
};

inline constexpr const char* kDefaultLocale = "C.UTF-8";

struct DatabaseTls {
    bool required = false;
    std::string secretName;  // empty: a certificate of the application's own CA
    bool operator==(const DatabaseTls&) const = default;
};

// Of the ServiceAccounts of the members and the backup pods.
struct ServiceAccountMetadata {
    std::vector<NameValue> annotations;
    std::vector<NameValue> labels;
    bool operator==(const ServiceAccountMetadata&) const = default;
};

struct Database {
    std::string image = kPostgresImage;
    int64_t replicas = 2;  // standbys beside the primary
    Storage storage{.sizeGiB = 10};
    std::optional<int64_t> maxSizeGiB;  // up to which the volumes grow by themselves
    int64_t growAtPercent = 85;
    Resources resources;  // of each member; what is not given is the operator's choice
    // Not given: as strict as the standbys allow without stopping writes for the loss of one.
    std::optional<Durability> durability;
    std::vector<NameValue> parameters;  // those that people may set
    Overrides overrides;
    std::string locale = kDefaultLocale;
    bool reindexes = false;  // `collationChange`
    ServiceAccountMetadata serviceAccount;
    DatabaseObjects objects;
    std::optional<DatabaseTls> tls;
    std::optional<Pooler> pooler;
    std::optional<Backup> backup;
    std::optional<Restore> restore;
    std::optional<Import> import;
    std::optional<int64_t> upgradeTo;  // a major version of PostgreSQL
    std::optional<Sharding> sharding;
    // Not part of the spec. The planner has put the data's image in place of a default that does not fit.
    bool keepsImage = false;
    // Not part of the spec. The defaults for data of earlier major versions, and whether the planner
    // has chosen one of them.
    std::vector<std::string> earlierImages = {kEarlierPostgresImages.begin(),
                                              kEarlierPostgresImages.end()};
    bool hasEarlierImage = false;
    bool operator==(const Database&) const = default;
};

// Sets at most one of the two: an external database has none of the operator's tiers.
void readDatabase(Fields& spec, std::optional<Database>& out,
                  std::optional<ExternalDatabase>& external);

}  // namespace api
