// The fields of `spec.maintenance`: visitors get a 503 page, and workers and jobs stop.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

namespace api {

class Fields;

// The page's size limit in bytes. HAProxy keeps a response that it generates in one buffer.
inline constexpr size_t kLongestMaintenancePage = 32768;

struct Maintenance {
    bool enabled = false;
    std::string page;  // HTML; empty: the default page
    int64_t retryAfterSeconds = 300;
    bool operator==(const Maintenance&) const = default;
};

void readMaintenance(Fields& spec, Maintenance& out);

}  // namespace api
