#include "api/monitoring.h"

#include "api/fields.h"

namespace api {

void readMonitoring(Fields& spec, Monitoring& out) {
    spec.object("monitoring", "Optional metrics and logs.", [&](Fields& from) {
        from.boolean("exporters", out.exporters,
                     "Adds a Prometheus exporter on port 9187 to each pod of the database, the "
                     "pooler and the cache. A change restarts those pods, one at a time.");
        from.boolean("requestLogs", out.requestLogs,
                     "Edges and load balancers give each request the header `X-Request-Id`, and "
                     "log one line of JSON for it. A change rolls out their pods.");
    });
}

}  // namespace api
