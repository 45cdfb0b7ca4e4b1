// The objects that a spec declares inside the database: extensions, further databases and roles.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "api/fields.h"

namespace api {

struct FurtherDatabase {
    std::string name;  // also the name of the owning role
    std::vector<std::string> extensions;
    std::optional<int64_t> cluster = {};  // the cluster of `sharding` that hosts this database
    bool operator==(const FurtherDatabase&) const = default;
};

struct DatabaseRole {
    std::string name;
    std::string access = "ReadOnly";  // or "ReadWrite"
    bool operator==(const DatabaseRole&) const = default;
};

struct DatabaseObjects {
    std::vector<std::string> extensions;  // the extensions to create in the main database
    std::vector<FurtherDatabase> databases;
    std::vector<DatabaseRole> roles;
    bool operator==(const DatabaseObjects&) const = default;

    bool empty() const { return extensions.empty() && databases.empty() && roles.empty(); }
};

void readDatabaseObjects(Fields& database, DatabaseObjects& out);

}  // namespace api
