// Reads the cluster facts that a plan depends on: whether the Gateway API is installed, which
// GatewayClass to use, whether the app's TLS Secret exists, and whether pods can be resized in
// place.
//
// Only apps that use these features cause requests. Cluster-wide facts are cached for ten seconds,
// or for ten minutes if only a cluster upgrade changes them. Thread-safe. look() blocks for up to
// four requests.
#pragma once

#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <stop_token>
#include <string>

#include "api/scalable_app.h"
#include "base/clock.h"
#include "base/json.h"
#include "kube/client.h"
#include "plan/plan.h"

namespace reconcile {

// Settings from the operator's command line.
struct ExposureSettings {
    std::string ingressClass = {};   // empty for the cluster's default class
    std::string gatewayClass = {};   // if empty, the cluster's only class is used
    std::string sharedGateway = {};  // "namespace/name", or empty for one Gateway per app
    plan::GatewaySettings gateway = {};
    int64_t operatorReplicas = 0;
    std::string operatorNamespace = {};
    std::string patroniImage = {};
    std::string bucketImage = {};
    // the registry of default images, or empty for the nodes' default
    std::string imageRegistry = {};
    // overrides the built-in images, by tier
    std::map<std::string, std::string> defaultImages = {};
    // The NetworkPolicy peers that may read the proxies' metrics. If null, proxies get no policy.
    base::Json metricsReaders = nullptr;
    // The NetworkPolicy peers that may read the metrics of databases, poolers, caches and queues.
    base::Json scrapers = base::Json::array();
    api::Platform platform = {};
};

// Whether the app's plan depends on the facts that EnvironmentReader requests from the cluster.
bool dependsOnEnvironment(const api::ScalableApp& app);

class EnvironmentReader {
  public:
    // `onGatewayApi` is called once, when the Gateway API is found for the first time.
    EnvironmentReader(kube::Client& client, ExposureSettings settings, const base::Clock& clock,
                      std::function<void()> onGatewayApi = {});

    // Returns the app's environment. Fails if the cluster cannot be queried and nothing is cached,
    // because an unknown feature must not be treated as missing.
    kube::ApiResult<plan::Environment> look(const api::ScalableApp& app, std::stop_token stop);

  private:
    struct ClusterFacts {
        bool gatewayApi = false;
        std::string gatewayClass;
        std::string gatewayClassProblem;
    };
    kube::ApiResult<ClusterFacts> clusterFacts(std::stop_token stop);
    kube::ApiResult<ClusterFacts> ask(std::stop_token stop) const;
    kube::ApiResult<void> chooseClass(ClusterFacts& facts, std::stop_token stop) const;
    bool resizeInPlace(std::stop_token stop);
    plan::Presence tlsSecret(const api::ScalableApp& app, std::stop_token stop) const;

    kube::Client& client_;
    ExposureSettings settings_;
    const base::Clock& clock_;
    std::function<void()> onGatewayApi_;

    std::mutex mutex_;
    std::optional<ClusterFacts> facts_;
    base::SteadyTime askedAt_;
    std::optional<bool> resizeInPlace_;
    base::SteadyTime resizeAskedAt_;
};

}  // namespace reconcile
