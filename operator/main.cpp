// scalableapp-operator: turns ScalableApp resources into running objects and keeps them so.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <memory>
#include <optional>
#include <string>

#include "base/json.h"
#include "chaos/controller/sweep_loop.h"
#include "kube/encoding.h"
#include "plan/default_images.h"
#include "reconcile/operator.h"
#include "reconcile/platform.h"
#include "runtime/process.h"

namespace {

constexpr const char* kAbout =
    "Turns ScalableApp resources into Deployments, Services, autoscalers and disruption budgets,\n"
    "and keeps them so. Runs in a cluster (no flag needed) or beside one (--kubeconfig).\n";

constexpr const char* kMore =
    "\n"
    "Try it on the cluster of your current kubeconfig context:\n"
    "  kubectl apply --server-side -f crds/\n"
    "  scalableapp-operator --leader-elect=false --log-format text\n";

// What is wrong with it as a list of NetworkPolicy peers; empty: nothing.
std::string checkPeers(const std::string& text) {
    auto peers = base::parseJson(text);
    bool good = peers && peers->is_array() &&
                std::all_of(peers->begin(), peers->end(),
                            [](const base::Json& peer) { return peer.is_object(); });
    return good ? ""
                : "\"" + text + "\" is not a JSON list of NetworkPolicy peers, such as [] or " +
                      R"([{"namespaceSelector": {}}])";
}

void declare(CLI::App& app, plan::GatewaySettings& gateway) {
    app.add_option("--gateway-http-port", gateway.httpPort,
                   "port of a Gateway's HTTP listener; default: 80")
        ->check(CLI::Range(1, 65535))
        ->type_name("PORT");
    app.add_option("--gateway-https-port", gateway.httpsPort,
                   "port of a Gateway's HTTPS listener; default: 443")
        ->check(CLI::Range(1, 65535))
        ->type_name("PORT");
    app.add_flag("--route-timeouts", gateway.routeTimeouts,
                 "turn off an HTTPRoute's timeout where `resilience.timeoutSeconds` is set");
}

void declare(CLI::App& app, api::Platform& platform) {
    const char* apiServer = std::getenv("KUBERNETES_SERVICE_HOST");
    platform = reconcile::detectPlatform(kube::readFile("/etc/resolv.conf").value_or(""),
                                         apiServer == nullptr ? "" : apiServer);
    app.add_option("--cluster-domain", platform.domain,
                   "DNS domain of the cluster; default: from the pod's search list, else "
                   "cluster.local")
        ->check([](const std::string& text) {
            return reconcile::isClusterDomain(text)
                       ? std::string()
                       : "\"" + text + "\" is not a DNS name in lower case, such as cluster.local";
        })
        ->type_name("DOMAIN");
    app.add_flag("--openshift", platform.openShift,
                 "let the cluster assign the user IDs of new pods");
}

void declare(CLI::App& app, reconcile::ExposureSettings& exposure) {
    declare(app, exposure.platform);
    declare(app, exposure.gateway);
    app.add_option("--ingress-class", exposure.ingressClass,
                   "class of the Ingresses that the operator creates; default: the cluster's")
        ->type_name("NAME");
    app.add_option(
           "--gateway-class", exposure.gatewayClass,
           "class of the Gateways that the operator creates; default: the cluster's only one")
        ->type_name("NAME");
    app.add_option("--gateway", exposure.sharedGateway,
                   "an existing Gateway that all applications share; default: each has its own")
        ->check([](const std::string& text) {
            size_t slash = text.find('/');
            bool good = slash != std::string::npos && slash > 0 && slash + 1 < text.size() &&
                        text.find('/', slash + 1) == std::string::npos;
            return good ? std::string() : "\"" + text + "\" is not NAMESPACE/NAME";
        })
        ->type_name("NAMESPACE/NAME");
    app.add_option("--patroni-image", exposure.patroniImage,
                   "image that databases get Patroni from; default: scalableapp-patroni, of the "
                   "operator's version")
        ->type_name("IMAGE");
    app.add_option("--bucket-image", exposure.bucketImage,
                   "image of the pods of `bucket`; default: scalableapp-bucket, of the operator's "
                   "version")
        ->type_name("IMAGE");
    app.add_option("--image-registry", exposure.imageRegistry,
                   "registry of the default images (proxies, databases, ...); default: the nodes' "
                   "default registry")
        ->check([](const std::string& text) {
            bool good =
                !text.empty() && text.back() != '/' && text.find("://") == std::string::npos;
            return good ? std::string() : "\"" + text + "\" is not HOST or HOST/PATH";
        })
        ->type_name("HOST/PATH");
    for (const auto& server : plan::kServers) {
        app.add_option_function<std::string>(
               std::string("--") + server.name + "-image",
               [&exposure, tier = server.tier](const std::string& image) {
                   exposure.defaultImages[tier] = image;
               },
               std::string("image of applications that set no `") + server.tier +
                   ".image`; default: " + server.image)
            ->type_name("IMAGE");
    }
    app.add_option_function<std::string>(
           "--proxy-policies",
           [&exposure](const std::string& peers) {
               exposure.metricsReaders = *base::parseJson(peers);
           },
           "create NetworkPolicies for load balancers and edges, and let these peers read their "
           "metrics; default: no policies")
        ->check(checkPeers)
        ->type_name("JSON");
    app.add_option_function<std::string>(
           "--metrics-from",
           [&exposure](const std::string& peers) { exposure.scrapers = *base::parseJson(peers); },
           "NetworkPolicy peers that may read the metrics of databases, poolers, caches and queues")
        ->check(checkPeers)
        ->type_name("JSON");
    app.add_option(
           "--replicas", exposure.operatorReplicas,
           "number of operator replicas; a single one is reported as a single point of failure")
        ->check(CLI::Range(0, 100))
        ->type_name("N");
}

// What chaos left behind is given back by the operator too, once it is overdue: the chaos process
// may be gone for good.
constexpr std::chrono::seconds kOverdueBy{30};
constexpr std::chrono::seconds kSweepEvery{30};

struct WatchFlags {
    bool secrets = false;
    bool nodeLeases = false;
};

void declare(CLI::App& app, WatchFlags& flags) {
    app.add_flag("--watch-secrets", flags.secrets,
                 "roll the pods that use a Secret when it changes, as for ConfigMaps; needs "
                 "permission to watch Secrets");
    app.add_flag("--watch-node-leases", flags.nodeLeases,
                 "mark the unreachable pods of a lost node as not ready before Kubernetes does; "
                 "needs permission to watch Leases in kube-node-lease and to patch pods/status");
}

struct ChaosFlags {
    bool watch = false;
    bool nodes = false;
    bool policies = false;
};

void declare(CLI::App& app, ChaosFlags& flags) {
    app.add_flag("--watch-chaos-runs", flags.watch,
                 "set the condition ChaosRunning on an application during a chaos run");
    app.add_flag("--sweep-nodes", flags.nodes,
                 "restore nodes that a chaos fault holds past its deadline");
    app.add_flag("--sweep-network-policies", flags.policies,
                 "remove NetworkPolicies that a chaos fault left past its deadline");
}

struct Parts {
    Parts(runtime::Manager& manager, const runtime::ProcessOptions& options,
          const reconcile::ExposureSettings& exposure, const WatchFlags& config,
          const ChaosFlags& flags, size_t safetyRestarts)
        : operator_(manager, {.namespaces = options.namespaces,
                              .workers = options.workers,
                              .chaosRuns = flags.watch,
                              .secrets = config.secrets,
                              .nodeLeases = config.nodeLeases,
                              .exposure = exposure,
                              .concurrentSafetyRestarts = safetyRestarts}) {
        if (flags.nodes || flags.policies) {
            chaos::SweepOptions what;
            what.nodes = flags.nodes;
            what.policies = flags.policies;
            what.overdueBy = kOverdueBy;
            sweep_.emplace(
                manager,
                chaos::SweepLoopOptions{
                    .namespaces = options.namespaces, .sweep = what, .every = kSweepEvery},
                chaos::Drivers{});
        }
    }

    reconcile::Operator operator_;
    std::optional<chaos::SweepLoop> sweep_;
};

}  // namespace

int main(int argc, char** argv) {
    reconcile::ExposureSettings exposure;
    WatchFlags config;
    ChaosFlags flags;
    size_t safetyRestarts = reconcile::kDefaultConcurrentRestarts;
    return runtime::runProcess(
        argc, argv,
        {.name = "scalableapp-operator",
         .about = kAbout,
         .more = kMore,
         .reportingController = "scalableapp.dev/operator",
         .worked = "ScalableApps reconciled"},
        [&](CLI::App& app) {
            declare(app, exposure);
            declare(app, config);
            declare(app, flags);
            app.add_option("--concurrent-safety-restarts", safetyRestarts,
                           "number of applications that restart their servers for a safety fix at "
                           "the same time; 0: none does so by itself; default: 2")
                ->check(CLI::Range(0, 100))
                ->type_name("N");
        },
        [&](runtime::Manager& manager, const runtime::ProcessOptions& options) {
            return std::make_shared<Parts>(manager, options, exposure, config, flags,
                                           safetyRestarts);
        });
}
