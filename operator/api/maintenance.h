// `spec.maintenance`: visitors get a 503 page, and workers and jobs stop.
//
//   if (app.maintenance.enabled) { ... app.maintenance.page ... }
//
// Thread safety: plain values, pure functions.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

namespace api {

class Fields;

// HAProxy keeps a response that it sends itself in one buffer.
inline constexpr size_t kLongestMaintenancePage = 32768;

struct Maintenance {
    bool enabled = false;
    std::string page;  // HTML; empty: the default page
    int64_t retryAfterSeconds = 300;
    bool operator==(const Maintenance&) const = default;
};

void readMaintenance(Fields& spec, Maintenance& out);

}  // namespace api
