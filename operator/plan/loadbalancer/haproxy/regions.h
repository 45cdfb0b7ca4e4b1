// The part of HAProxy's configuration that forwards requests to the primary region.
//
//   frontend += plan::forwardingRules(*model.forwarding, true);   // kForwardingRoute comes last
//
// It is the same in both regions. HAProxy asks the database's members whether this region writes,
// so a handover needs neither a new configuration nor the operator. Thread safety: pure functions.
#pragma once

#include <optional>
#include <string>

#include "api/scalable_app.h"
#include "base/json.h"

namespace plan {

struct Forwarding {
    std::string region;
    std::string peer;     // the other region's URL
    std::string members;  // their address: "shop-pg.ns.svc.cluster.local:8008"
    bool all = false;     // also requests that only read
    bool canary = false;
    bool readsCanWrite = false;  // to Redis or the queue: forwarded while the other region writes
    bool awaitsFlush = false;    // of Redis, when this region takes over
};

// Empty without a second region, and while running members do not know of it yet.
std::optional<Forwarding> forwardingOf(const api::ScalableApp& app);

// They come before the circuit breaker's, which must not judge the other region's answers.
// `knowsVisitor`: the client's address and scheme were decided, and go with the request.
std::string forwardingRules(const Forwarding& forwarding, bool knowsVisitor);

// Returns the variables from which start.sh derives the key that both regions have.
base::Json regionKeyVariables(const api::ScalableApp& app);

inline constexpr const char* kForwardingRoute =
    "    use_backend region.peer if { var(txn.forward) -m found }\n";

std::string forwardingBackends(const Forwarding& forwarding);

}  // namespace plan
