// `spec.database.external` and `spec.database.import`, for a database that runs elsewhere.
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

void readExternal(Fields& database, std::optional<ExternalDatabase>& out);
void readImport(Fields& database, std::optional<Import>& out);

// These forbid removing `import` or `restore` while it is in progress. The rules read the status,
// so they are declared at the resource's root.
void protectUnfinishedImport(Fields& root);
void protectUnfinishedRestore(Fields& root);

}  // namespace api
