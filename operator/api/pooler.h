// The fields of `spec.database.pooler`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "api/fields.h"
#include "api/pod_fields.h"

namespace api {

inline constexpr const char* kSessionMode = "Session";
inline constexpr const char* kTransactionMode = "Transaction";
inline constexpr int64_t kDefaultMaxConnections = 100;
inline constexpr int64_t kTransactionPoolSize = 20;

struct Pooler {
    std::string mode = kSessionMode;
    int64_t replicas = 2;
    int64_t maxClientConnections = 1000;      // the limit for each pooler pod
    int64_t poolSize = kTransactionPoolSize;  // server connections of each pooler pod
    // Whether the spec sets `mode` and `poolSize`, whose defaults depend on other fields.
    bool namesMode = false;
    bool namesPoolSize = false;
    Resources resources;
    Overrides overrides;
    bool operator==(const Pooler&) const = default;
};

// `parameters` are the database's settings, from which the default pool size is derived.
void readPooler(Fields& database, const std::vector<NameValue>& parameters,
                std::optional<Pooler>& out);

// Applies the defaults of `Transaction` mode if the spec sets no mode. This is for sharded
// databases, and for poolers that were created while `Transaction` was the default.
void defaultToTransactionMode(Pooler& pooler);

}  // namespace api
