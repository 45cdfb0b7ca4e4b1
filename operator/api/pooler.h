// What a spec says about the connection pooler of its database.
//
//   std::optional<api::Pooler> pooler;
//   api::readPooler(database, pooler);     // spec.database.pooler
//
// Thread safety: plain values, pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "api/fields.h"
#include "api/pod_fields.h"

namespace api {

inline constexpr const char* kTransactionMode = "Transaction";

struct Pooler {
    std::string mode = kTransactionMode;  // or "Session"
    int64_t replicas = 2;
    int64_t maxClientConnections = 1000;      // of each pod
    int64_t poolSize = 20;                    // likewise
    std::optional<bool> statementProtection;  // empty: on, unless it already runs without
    Resources resources;
    Overrides overrides;
    bool operator==(const Pooler&) const = default;
};

void readPooler(Fields& database, std::optional<Pooler>& out);

}  // namespace api
