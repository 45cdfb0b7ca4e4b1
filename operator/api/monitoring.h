// `spec.monitoring`: metrics and logs that are off by default, because turning them on restarts pods.
//
//   if (app.monitoring.exporters) { ... }
//
// Thread safety: plain values, pure functions.
#pragma once

#include <string>

namespace api {

class Fields;

struct Monitoring {
    bool exporters = false;
    bool requestLogs = false;
    std::string availabilityTarget = {};  // a percentage such as "99.99"; empty: none
    bool operator==(const Monitoring&) const = default;
};

void readMonitoring(Fields& spec, Monitoring& out);

}  // namespace api
