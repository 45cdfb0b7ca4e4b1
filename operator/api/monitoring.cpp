#include "api/monitoring.h"

#include "api/fields.h"
#include "api/pattern.h"

namespace api {

void readMonitoring(Fields& spec, Monitoring& out) {
    spec.object("monitoring", "Optional metrics and logs.", [&](Fields& from) {
        from[frozen(restarting(kDatabasePods | kPoolerPods | kCachePods))].boolean(
            "exporters", out.exporters,
            "Adds a Prometheus exporter on port 9187 to each pod of the database, the "
            "pooler and the cache. A change restarts those pods, one at a time.");
        from[kImmediate].boolean(
            "requestLogs", out.requestLogs,
            "Edges and load balancers give each request the header `X-Request-Id`, and "
            "log one line of JSON for it. A change rolls out their pods.");
        from[kImmediate].text(
            "availabilityTarget", out.availabilityTarget, {2, 7},
            "Percentage of the requests that should succeed, as a string such as \"99.9\". "
            "The chart's rules derive the error budget of 30 days and its alerts from it, "
            "which needs a load balancer. A change restarts no pod.");
        requirePattern(from, "availabilityTarget", out.availabilityTarget,
                       "^9[0-9]([.][0-9]{1,4})?$",
                       "must be a percentage from 90 to 99.9999, without the percent sign");
        from[kImmediate].integer(
            "slowMilliseconds", out.slowMilliseconds, 1, 600000,
            "The load balancers count a response that starts later than this as slow, and "
            "the chart's rules warn of a lasting share of them. Streams and WebSockets do "
            "not count. A change rolls out the load balancers.");
    });
}

}  // namespace api
