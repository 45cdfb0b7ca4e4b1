// `spec.monitoring`: metrics and logs that are off by default, because turning them on restarts pods.
#pragma once

#include <cstdint>
#include <string>

namespace api {

class Fields;

struct Monitoring {
    bool exporters = false;
    bool requestLogs = false;
    std::string availabilityTarget = {};  // a percentage such as "99.99"; empty: none
    int64_t slowMilliseconds = 1000;
    bool operator==(const Monitoring&) const = default;
};

void readMonitoring(Fields& spec, Monitoring& out);

}  // namespace api
