// What a spec says about a database that runs elsewhere, and about moving data into the operator's
// database or up to a newer PostgreSQL.
//
//   api::readImport(database, out.import);     // spec.database.import
//
// Thread safety: plain values, pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "api/fields.h"

namespace api {

struct ExternalDatabase {
    std::string secretName;
    std::string readOnlySecretName;  // empty: `secretName`
    bool operator==(const ExternalDatabase&) const = default;
};

struct Import {
    std::string secretName;
    std::string replicationSecretName;  // empty: `secretName`
    bool operator==(const Import&) const = default;
};

// These two read fields of `spec.database`.
void readExternal(Fields& database, std::optional<ExternalDatabase>& out);
void readImport(Fields& database, std::optional<Import>& out);

// Rules of the whole resource, because they depend on the status.
void protectUnfinishedImport(Fields& root);
void protectUnfinishedRestore(Fields& root);

}  // namespace api
