#include "api/database.h"

#include <algorithm>

#include "api/database_parameters.h"
#include "api/pattern.h"

namespace api {
namespace {

const std::vector<std::string>& allowedParameters() {
    static const auto kNames = [] {
        std::vector<std::string> names;
        for (const auto& parameter : databaseParameters()) {
            names.push_back(parameter.name);
        }
        return names;
    }();
    return kNames;
}

bool isControl(unsigned char c) {
    return c < 0x20 || c == 0x7f;
}

void readParameters(Fields& database, std::vector<NameValue>& out) {
    database.list(
        "parameters", out, {.most = 64, .key = "name"},
        "PostgreSQL settings. Changing one that requires a restart restarts the members one at a "
        "time.",
        [&](Fields& item, NameValue& parameter) {
            item.require("name", "name a setting of PostgreSQL, for example `work_mem`");
            item.oneOf("name", parameter.name, allowedParameters(), "Name of the setting.");
            item.requiredText("value", parameter.value, {1, 256}, "give its value",
                              "Value of the setting, as in postgresql.conf but without quotes.");
            item.rule(
                parameter.value.find_first_of("'\\\n\r") == std::string::npos,
                "`value` must not have quotes, backslashes or line ends",
                {R"(!self.contains("'") && !self.contains('\\') && !self.contains('\n') && !self.contains('\r'))",
                 "value"});
            item.rule(std::ranges::none_of(parameter.value, isControl) &&
                          parameter.value.find('$') == std::string::npos,
                      "`value` must not contain control characters or `$`: write the value itself",
                      {"!self.matches('[[:cntrl:]$]')", "value"});
            item.rule(parameter.name != "timezone" || looksLikeTimeZone(parameter.value),
                      "`timezone` must name a time zone, such as UTC or Europe/Berlin",
                      {"self.name != 'timezone' || self.value.matches('^[A-Za-z0-9/_+:,.<>-]*$')"});
        });
}

void readGrowth(Fields& storage, Database& out) {
    storage.integer("maxSizeGiB", out.maxSizeGiB, 1, 65536,
                    "Size up to which the PVCs grow automatically, in GiB. If unset, they do not.");
    storage.integer("growAtPercent", out.growAtPercent, 50, 95,
                    "Usage of the primary's volume at which all PVCs grow, with `maxSizeGiB`.");
    storage.rule(out.maxSizeGiB.value_or(out.storage.sizeGiB) >= out.storage.sizeGiB,
                 "`maxSizeGiB` must be at least `sizeGiB`",
                 {"!has(self.maxSizeGiB) || self.maxSizeGiB >= self.sizeGiB"});
}

// With `external` the API server fills in defaults that describe no volume.
void readMemberStorage(Fields& database, Database& out) {
    database.object(
        "storage", "The PVC of each member.",
        [&](Fields& from) {
            readStorageFields(from, out.storage);
            readGrowth(from, out);
        },
        Absent::AllDefaults);
    database.serverRule(std::string("in `storage`, ") + kSizeOnlyGrows,
                        {"has(self.external) || has(oldSelf.external) || "
                         "self.storage.sizeGiB >= oldSelf.storage.sizeGiB"});
    database.serverRule(std::string("in `storage`, ") + kClassIsFixed,
                        {"has(self.external) || has(oldSelf.external) || "
                         "self.storage.storageClassName == oldSelf.storage.storageClassName"});
}

void readTls(Fields& database, std::optional<DatabaseTls>& out) {
    database.object(
        "tls", out,
        "Adds the CA certificate to the binding, as /bindings/database/ca.crt. The database offers "
        "TLS even without this field.",
        [&](Fields& from, DatabaseTls& tls) {
            from.boolean("required", tls.required, "Whether connections without TLS are refused.");
            from.naming(Names::Secret)
                .text("secretName", tls.secretName, {1, 253},
                      "Secret with your own certificate in `tls.crt` and `tls.key`, and its CA in "
                      "`ca.crt`. If unset, certificates are issued and renewed automatically.");
        });
}

void readServiceAccount(Fields& database, ServiceAccountMetadata& out) {
    database.object(
        "serviceAccount",
        "Metadata of the ServiceAccounts of the members and the backup pods, for a cloud identity.",
        [&](Fields& from) {
            readAnnotations(from, out.annotations,
                            "Annotations, such as `eks.amazonaws.com/role-arn`. A change replaces "
                            "the pods one at a time.");
            readLabels(from, out.labels, "Labels.");
        });
}

void readUpgrade(Fields& database, Database& out) {
    database.integer("upgradeTo", out.upgradeTo, 14, 99,
                     "Major version of `image`, as consent to a major upgrade, which stops the "
                     "database for a while. Removing it afterwards deletes the previous version's "
                     "data, which is the way back.");
    database.rule(!out.upgradeTo || out.backup,
                  "`upgradeTo` needs `backup`, because an upgrade takes one first: `backup: {}` is "
                  "enough",
                  {"!has(self.upgradeTo) || has(self.backup)"});
}

void checkWithSharding(Fields& database, Database& out) {
    const auto& sharding = out.sharding;
    if (sharding) {
        defaultToTransactionMode(out.pooler ? *out.pooler : out.pooler.emplace());
    }
    database.rule(!sharding || !out.pooler || out.pooler->mode == kTransactionMode,
                  "`sharding` needs `pooler.mode: Transaction`, in which a shard can be paused",
                  {"!has(self.sharding) || !has(self.pooler) || !has(self.pooler.mode) || "
                   "self.pooler.mode == 'Transaction'"});
    database.rule(
        !sharding || (!out.import && database.find("external") == nullptr),
        "`sharding` needs a database that the operator runs: finish the import and remove "
        "`import` or `external` first",
        {"!has(self.sharding) || !(has(self.__import__) || has(self.external))"});
    database.rule(std::ranges::all_of(out.objects.databases,
                                      [&](const FurtherDatabase& one) {
                                          return !one.cluster ||
                                                 (sharding && *one.cluster < sharding->clusters);
                                      }),
                  "`databases[].cluster` needs `sharding`, and must be below `sharding.clusters`",
                  {"!has(self.databases) || self.databases.all(one, !has(one.cluster) || "
                   "(has(self.sharding) && one.cluster < self.sharding.clusters))"});
}

}  // namespace

void readDatabase(Fields& spec, std::optional<Database>& out,
                  std::optional<ExternalDatabase>& external) {
    if (spec.writes() && external && !out) {
        out.emplace();  // `external` is written as a member of `database`
    }
    spec.object(
        "database", out,
        "PostgreSQL with replication and automatic failover. The application's pods receive its "
        "address and credentials as DATABASE_URL and DATABASE_RO_URL, and under "
        "/bindings/database.",
        [&](Fields& from, Database& database) {
            std::string engine = "PostgreSQL";
            from[kImmediate].oneOf("engine", engine, {"PostgreSQL"}, "Database engine.");
            from[frozen(restarting(kDatabasePods))].text(
                "image", database.image, {1, 512},
                "Container image with the binaries of PostgreSQL 14 or later. Without this "
                "field, existing data keeps its major version. Another major version needs "
                "`upgradeTo`, and another operating system may need `collationChange`.");
            from[kImmediate].integer(
                "replicas", database.replicas, 0, 4,
                "Number of standbys in addition to the primary. One takes over when the "
                "primary "
                "fails. With 0, the database is unavailable until its only pod is back.");
            readMemberStorage(from[kImmediate], database);
            readResources(
                from[frozen(restarting(kDatabasePods))], database.resources,
                "Resource requests and limits of each member, for all of its containers.");
            from[kImmediate].oneOf(
                "durability", database.durability,
                {{"Synchronous", Durability::Synchronous},
                 {"PreferSynchronous", Durability::PreferSynchronous},
                 {"Asynchronous", Durability::Asynchronous}},
                "When a commit is acknowledged. `Synchronous` waits until a standby has it. "
                "`PreferSynchronous` does so while a standby is available. `Asynchronous` "
                "waits "
                "only for the primary, whose crash can lose up to 1 MiB of WAL plus the last "
                "second of writes. Defaults to `Synchronous` with two or more standbys, and to "
                "`PreferSynchronous` with one, whose loss would otherwise block all writes.");
            from.rule(
                database.replicas > 0 || database.durability != Durability::Synchronous,
                "`durability: Synchronous` needs `replicas` of 1 or more: commits would wait "
                "forever without a standby",
                {"self.replicas > 0 || !has(self.durability) || self.durability != 'Synchronous'"});
            readParameters(from[kImmediate], database.parameters);
            from[kImmediate].text(
                "locale", database.locale, {1, 64},
                "Locale for sorting and case conversion: one that the image has, such as `C` "
                "or `en_US.utf8`, or an ICU language tag, such as `de-DE` (PostgreSQL 15 or "
                "later). Applies only when the database is created.");
            requirePattern(from, "locale", database.locale, "^[A-Za-z][-._@A-Za-z0-9]*$",
                           "must be the name of a locale, such as en_US.utf8 or de-DE");
            from[frozen(restarting(kDatabasePods))].oneOf(
                "collationChange", database.reindexes, {{"Refuse", false}, {"Reindex", true}},
                "What a member does if its image sorts text differently from the one that "
                "built the indexes, or if its CPU architecture reads one of them "
                "differently. `Refuse`: it does not start. `Reindex`: the new primary "
                "rebuilds them. A change replaces the members.");
            readServiceAccount(from[frozen(restarting(kDatabasePods))], database.serviceAccount);
            readDatabaseObjects(from, database.objects);
            readTls(from[frozen(restarting(kDatabasePods | kPoolerPods))], database.tls);
            readPooler(from[section(kImmediate)], database.parameters, database.pooler);
            readBackup(from[frozen(restarting(kDatabasePods | kBucketPods))], database.backup);
            readRestore(from[frozen(restarting(kDatabasePods | kBucketPods))], database.restore);
            readImport(from[frozen(restarting(kDatabasePods))], database.import);
            readUpgrade(from[kImmediate], database);
            readExternal(from[kImmediate], external);
            readSharding(from[frozen(restarting(kDatabasePods | kPoolerPods))], database.sharding);
            checkWithSharding(from, database);
            readOverrides(from[frozen(restarting(kDatabasePods | kPoolerPods))], database.overrides,
                          "Additional settings for the members' pods. A change replaces the "
                          "members one at a time. `serviceAccountName` cannot be set.");
            from.rule(
                database.overrides.serviceAccountName.empty(),
                "remove `overrides.serviceAccountName`: Patroni needs the ServiceAccount that "
                "the operator creates for the database",
                {"!has(self.overrides) || !has(self.overrides.serviceAccountName) || "
                 "self.overrides.serviceAccountName == ''"});
        });
    if (external && !spec.walks()) {
        out.reset();
    }
}

}  // namespace api
