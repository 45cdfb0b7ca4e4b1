#include "plan/pooler/pods.h"

#include "plan/common/children.h"
#include "plan/common/exporter.h"
#include "plan/common/names.h"
#include "plan/database/bundle.h"
#include "plan/pod/pod_template.h"
#include "plan/pooler/binding.h"
#include "plan/stateful/kept_template.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;

constexpr int64_t kTransactionGraceSeconds = 30;

Json settingsOf(const ScalableApp& app, const api::Pooler& pooler) {
    const auto& tls = app.database->tls;
    return {{"mode", pooler.mode},
            {"maxClientConnections", pooler.maxClientConnections},
            {"poolSize", pooler.poolSize},
            {"tlsRequired", tls && tls->required},
            {"writeHost", hostOf(app, databaseWriteName(app))},
            {"readHost", hostOf(app, databaseReadName(app))},
            // For a pod that starts while cluster 0 is down. Not a reason to restart when it comes.
            {"secondHost", hostOf(app, writeNameOf(app, 1))},
            {"peersHost", hostOf(app, poolerPeersName(app))},
            {"tlsNames", tlsNamesOf(app, poolerName(app))}};
}

Json containerFields() {
    auto port = [](const char* name, int64_t number) {
        return Json{{"name", name}, {"containerPort", number}, {"protocol", "TCP"}};
    };
    return {
        {"ports", Json::array({port("postgresql", kPostgresPort), port("admin", kPatroniPort)})},
        {"readinessProbe", adminProbe("/ready", 3, 2, 5)},
        {"livenessProbe", adminProbe("/live", 5, 10, 6)},
        {"lifecycle", {{"preStop", {{"sleep", {{"seconds", kProxyDrainSeconds}}}}}}}};
}

}  // namespace

base::Result<Json> poolerDeployment(const ScalableApp& app, const api::Pooler& pooler,
                                    const Observed& observed) {
    const Json selector = selectorFor(app, kPoolerTier);
    const Json settings = settingsOf(app, pooler);
    auto secrets = certificateMounts(app);
    secrets.push_back({.name = "pooler", .secret = poolerName(app)});
    if (api::hasRegions(app.geo)) {
        secrets.push_back(regionsMount(app));
    }
    const Json exporter = exporterContainer("pgbouncer", newestBundleImage(observed),
                                            {.volume = "tmp", .path = "/tmp"});
    auto pod = bundlePod(app, {.labels = labelsFor(app, kPoolerTier),
                               .image = bundleImage(app, observed),
                               .container = "pgbouncer",
                               .module = "pooler.main",
                               .settings = settings,
                               .resources = proxyResources(pooler.resources),
                               .secrets = secrets,
                               .containerFields = containerFields(),
                               .podFields = {{"terminationGracePeriodSeconds",
                                              kProxyDrainSeconds + kTransactionGraceSeconds},
                                             {"topologySpreadConstraints",
                                              spreadOver({kZoneDomain, kNodeDomain}, selector)}},
                               .sidecar = app.monitoring.exporters ? exporter : Json(),
                               .overrides = pooler.overrides});
    if (!pod) {
        return pod;
    }
    Json out = childOf(app, "apps/v1", "Deployment", poolerName(app), kPoolerTier);
    out["spec"] = {
        {"selector", {{"matchLabels", selector}}},
        {"progressDeadlineSeconds", app.progressDeadlineSeconds},
        {"revisionHistoryLimit", 3},
        {"strategy",
         {{"type", "RollingUpdate"}, {"rollingUpdate", {{"maxUnavailable", 0}, {"maxSurge", 1}}}}},
        {"template", std::move(*pod)}};
    // A restart closes the clients' connections, so an operator upgrade must not cause one.
    Json inputs = templateInputs("", pooler.resources,
                                 withPlacementOf(pooler.overrides, app.database->overrides));
    inputs["settings"] = {pooler.mode, pooler.maxClientConnections, pooler.poolSize,
                          settings["tlsRequired"]};
    inputs["certificate"] = app.database->tls ? app.database->tls->secretName : "";
    if (api::hasRegions(app.geo)) {
        inputs["regions"] = true;
    }
    addExporterInput(app, inputs);
    const auto* running = findChild(observed, "Deployment", poolerName(app));
    return withKeptTemplate(std::move(out), running, inputs);
}

}  // namespace plan
