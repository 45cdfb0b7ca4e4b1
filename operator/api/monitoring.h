// `spec.monitoring`: metrics and logs that are off by default, because turning them on restarts pods.
//
//   if (app.monitoring.exporters) { ... }
//
// Thread safety: plain values, pure functions.
#pragma once

namespace api {

class Fields;

struct Monitoring {
    bool exporters = false;
    bool requestLogs = false;
    bool operator==(const Monitoring&) const = default;
};

void readMonitoring(Fields& spec, Monitoring& out);

}  // namespace api
