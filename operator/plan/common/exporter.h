// The sidecar that exports a server's metrics to Prometheus (operator/patroni/exporter.py).
//
//   if (app.monitoring.exporters) {
//       containers.push_back(plan::exporterContainer("redis", image, {.env = login}));
//   }
//
// Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <string>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/types.h"

namespace plan {

inline constexpr int64_t kExporterPort = 9187;
inline constexpr const char* kExporterContainer = "exporter";

// The image of operator/patroni that belongs to this operator.
std::string newestBundleImage(const Observed& observed);

// How the exporter reaches its server.
struct ExporterAccess {
    base::Json env = base::Json::array();
    std::string volume = {};  // that holds the server's Unix socket; empty: none
    std::string path = {};    // where the server mounts it
};

// `server`: "postgres", "pgbouncer" or "redis".
base::Json exporterContainer(const std::string& server, const std::string& image,
                             const ExporterAccess& access);

// Adds the setting to the inputs of a kept template, so that a change of it restarts the pods.
void addExporterInput(const api::ScalableApp& app, base::Json& inputs);

}  // namespace plan
