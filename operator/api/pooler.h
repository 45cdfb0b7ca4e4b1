// What a spec says about the connection pooler of its database.
//
//   std::optional<api::Pooler> pooler;
//   api::readPooler(database, parameters, pooler);     // spec.database.pooler
//
// Thread safety: plain values, pure functions.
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
    int64_t maxClientConnections = 1000;      // of each pod
    int64_t poolSize = kTransactionPoolSize;  // likewise
    // Whether the spec has these fields. Their defaults depend on other fields.
    bool namesMode = false;
    bool namesPoolSize = false;
    Resources resources;
    Overrides overrides;
    bool operator==(const Pooler&) const = default;
};

// `parameters` are the database's.
void readPooler(Fields& database, const std::vector<NameValue>& parameters,
                std::optional<Pooler>& out);

// Gives a pooler whose spec names no mode the defaults of `Transaction` mode. That is for shards, and
// for a pooler that was created while `Transaction` was the default.
void defaultToTransactionMode(Pooler& pooler);

}  // namespace api
