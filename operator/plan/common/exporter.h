// The sidecar that exports a server's metrics to Prometheus (operator/patroni/exporter.py).
#pragma once

#include <cstdint>
#include <string>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/types.h"

namespace plan {

inline constexpr int64_t kExporterPort = 9187;
inline constexpr const char* kExporterContainer = "exporter";

// Returns this operator version's image with Patroni and the operator's Python programs.
std::string newestBundleImage(const Observed& observed);

// How the exporter connects to the PostgreSQL, PgBouncer or Redis server in its pod.
struct ExporterAccess {
    base::Json env = base::Json::array();
    std::string volume = {};  // the volume with the server's Unix socket, if any
    std::string path = {};    // the mount path of that volume
};

// Returns the exporter's container. `server` is "postgres", "pgbouncer" or "redis".
base::Json exporterContainer(const std::string& server, const std::string& image,
                             const ExporterAccess& access);

// Adds `monitoring.exporters` to `inputs`, the values whose change restarts the pods
// (stateful/kept_template.h).
void addExporterInput(const api::ScalableApp& app, base::Json& inputs);

}  // namespace plan
