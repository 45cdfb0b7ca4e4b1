#include "plan/common/exporter.h"

#include "base/version.h"
#include "plan/pod/pod_template.h"

namespace plan {

std::string newestBundleImage(const Observed& observed) {
    const auto& image = observed.environment.patroniImage;
    return image.empty() ? "scalableapp-patroni:" + base::version() : image;
}

// The exporter has no probe, because a pod must not leave its Service when only its metrics fail.
base::Json exporterContainer(const std::string& server, const std::string& image,
                             const ExporterAccess& access) {
    base::Json out{
        {"name", kExporterContainer},
        {"image", image},
        {"command", {"/patroni/bin/python3", "-I", "-m", "exporter", server}},
        {"ports",
         base::Json::array(
             {{{"name", "exporter"}, {"containerPort", kExporterPort}, {"protocol", "TCP"}}})},
        {"resources",
         {{"requests", {{"cpu", "10m"}, {"memory", "48Mi"}}},
          {"limits", {{"cpu", "500m"}, {"memory", "128Mi"}}}}},
        {"securityContext", lockedContainer()}};
    if (!access.env.empty()) {
        out["env"] = access.env;
    }
    if (!access.volume.empty()) {
        out["volumeMounts"].push_back(
            {{"name", access.volume}, {"mountPath", access.path}, {"readOnly", true}});
    }
    return out;
}

void addExporterInput(const api::ScalableApp& app, base::Json& inputs) {
    if (app.monitoring.exporters) {
        inputs["exporter"] = true;
    }
}

}  // namespace plan
