// The pods of a Dependency fault in the cluster in memory.
#include "api/labels.h"
#include "chaos/model/kinds.h"
#include "chaos/support/cluster.h"

namespace chaos::fake {

void Cluster::addDatabaseAndWebTemplate(const std::string& app) {
    server->edit(kScalableApps, {"ns", app},
                 [](base::Json& one) { one["spec"]["database"] = base::Json::object(); });
    const base::Json labels{{api::kAppLabel, app}, {api::kTierLabel, "web"}};
    auto podTemplate = base::parseJson(R"({
        "metadata": {"annotations": {"vault/role": "shop"}},
        "spec": {"containers": [{"name": "web", "image": "shop:1"}],
                 "initContainers": [{"name": "assets", "image": "shop:1"}],
                 "topologySpreadConstraints": [{"maxSkew": 1}]}})")
                           .value();
    podTemplate["metadata"]["labels"] = labels;
    podTemplate["metadata"]["labels"]["visited-by"] = "everyone";
    server->put(kDeployments,
                {{"metadata", {{"namespace", "ns"}, {"name", app + "-web"}, {"labels", labels}}},
                 {"spec", {{"template", podTemplate}}}});
}

void Cluster::moveTwin(const std::string& name) {
    server->edit(kPods, {"ns", name}, [&](base::Json& pod) {
        pod["status"]["podIP"] = "10.0.0.7";
        pod["status"]["conditions"] =
            base::Json::array({{{"type", "Ready"}, {"status", twinIsReady ? "True" : "False"}}});
    });
}

std::string Cluster::relayLog(const base::Json& pod) const {
    const bool ended = base::textAt(pod, "/status/phase") == "Succeeded";
    return probe::writeRelayed(relayedConnections) + "\n" +
           (ended ? probe::writeEnd("Finished") + "\n" : "");
}

}  // namespace chaos::fake
