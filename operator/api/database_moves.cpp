#include "api/database_moves.h"

#include <algorithm>
#include <array>

#include "api/pattern.h"

namespace api {

void readExternal(Fields& database, std::optional<ExternalDatabase>& out) {
    database.object(
        "external", out,
        "Binds a PostgreSQL that runs elsewhere, such as Amazon RDS or Cloud SQL. The operator "
        "runs no database pods, and the other fields of `database` do not apply.",
        [&](Fields& from, ExternalDatabase& external) {
            from.require("secretName", "name the Secret that has the key `uri`");
            readSecretName(from, "secretName", external.secretName,
                           "Secret whose key `uri` becomes DATABASE_URL. All its keys appear under "
                           "/bindings/database.");
            readSecretName(from, "readOnlySecretName", external.readOnlySecretName,
                           "Secret whose key `uri` becomes DATABASE_RO_URL. If unset, "
                           "`secretName`.");
        });
    constexpr std::array kManaged{"pooler", "backup",     "restore",   "import",
                                  "tls",    "extensions", "databases", "roles"};
    database.rule(
        !out || std::ranges::none_of(
                    kManaged, [&](const char* name) { return database.find(name) != nullptr; }),
        "with `external`, remove `pooler`, `backup`, `restore`, `import`, `tls`, `extensions`, "
        "`databases` and `roles`: they need a database that the operator runs",
        {"!has(self.external) || !(has(self.pooler) || has(self.backup) || has(self.restore) || "
         "has(self.__import__) || has(self.tls) || has(self.extensions) || has(self.databases) || "
         "has(self.roles))"});
}

void readImport(Fields& database, std::optional<Import>& out) {
    database.object(
        "import", out,
        "Copies a PostgreSQL that runs elsewhere by logical replication. The application uses that "
        "one until `kubectl scalableapp import cutover`.",
        [&](Fields& from, Import& import) {
            from.require("secretName", "name the Secret that has the key `uri`");
            readSecretName(from, "secretName", import.secretName,
                           "Secret with the application's login at the source, in the key `uri`. "
                           "The copy keeps that login's row-level security and settings.");
            readSecretName(from, "replicationSecretName", import.replicationSecretName,
                           "Secret with the `uri` of a login that owns the source database and its "
                           "tables and may replicate. If unset, `secretName`.");
        });
    database.rule(!out || database.find("restore") == nullptr,
                  "`import` and `restore` both create the database: remove one of them",
                  {"!has(self.__import__) || !has(self.restore)"});
    database.serverRule(
        "`import` may not be added to a database that the operator already runs: import into a new "
        "ScalableApp, or into one that has `external`",
        {"!has(self.__import__) || has(oldSelf.__import__) || has(oldSelf.external)"});
}

void protectUnfinishedImport(Fields& root) {
    root.serverRule(
        "`database.import` may not be removed while it replicates, because the source would keep "
        "its WAL forever: run `kubectl scalableapp import cutover` or `import cancel` first",
        {"(has(self.spec.database) && has(self.spec.database.__import__)) || "
         "!has(oldSelf.status) || !has(oldSelf.status.database) || "
         "!has(oldSelf.status.database.__import__) || "
         "!has(oldSelf.status.database.__import__.slot)"});
}

void protectUnfinishedRestore(Fields& root) {
    root.serverRule(
        "`database.restore` may not be removed during the restore: wait for `DatabaseReady`",
        {"!has(self.spec.database) || has(self.spec.database.restore) || "
         "!has(oldSelf.spec.database) || !has(oldSelf.spec.database.restore) || "
         "!has(oldSelf.status) || !has(oldSelf.status.operations) || "
         "!oldSelf.status.operations.exists(one, has(one.step) && one.step == 'Restoring')"});
}

}  // namespace api
