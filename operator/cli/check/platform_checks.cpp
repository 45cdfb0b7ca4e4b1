#include "cli/check/platform_checks.h"

#include <algorithm>
#include <array>
#include <set>
#include <string_view>

#include "api/pod.h"
#include "base/json.h"
#include "base/text.h"

namespace cli {
namespace {

using base::Json;

struct KnownAddOn {
    std::string_view kind;  // the kind of object that reveals the add-on; empty matches any kind
    std::string_view part;  // a substring of the add-on's controller or webhook name
    const char* what;
    const char* remedy;
};

constexpr const char* kHealthAndDrain =
    "set `loadBalancer.healthPath` and `loadBalancer.drainSeconds`, and the annotations in "
    "docs/platforms.md";

constexpr std::array<KnownAddOn, 5> kKnownControllers{
    {{"IngressClass", "/alb", "an AWS Application Load Balancer handles Ingresses",
      kHealthAndDrain},
     {"", "gke.io/", "Google Cloud Load Balancing handles requests from outside", kHealthAndDrain},
     {"", "azure/application-gateway", "Azure Application Gateway handles Ingresses",
      kHealthAndDrain},
     {"IngressClass", "traefik.io/", "Traefik handles Ingresses",
      "on k3s it holds port 80 of the nodes: use `loadBalancer.exposure: Ingress`, not "
      "LoadBalancer"},
     {"GatewayClass", "traefik.io/", "Traefik handles Gateways",
      "listeners must use its own ports: --set "
      "exposure.gatewayPorts.http=8000,exposure.gatewayPorts.https=8443"}}};

constexpr const char* kAllowPods =
    "its policies must allow the images and the pods that `kubectl scalableapp plan -f FILE` "
    "prints";

constexpr std::array<KnownAddOn, 4> kKnownWebhooks{
    {{"", "sidecar-injector.istio.io", "Istio injects sidecars",
      "give the database, cache, queue and bucket the label sidecar.istio.io/inject: \"false\" in "
      "`overrides.labels` (docs/platforms.md)"},
     {"", "linkerd-proxy-injector", "Linkerd injects sidecars",
      "give the database, cache, queue and bucket the annotation linkerd.io/inject: disabled in "
      "`overrides.annotations` (docs/platforms.md)"},
     {"", "kyverno.svc", "Kyverno checks pods", kAllowPods},
     {"", "gatekeeper.sh", "Gatekeeper checks pods", kAllowPods}}};

constexpr std::array<std::string_view, 6> kDriversWithOwnOwners{
    "file.csi.azure.com", "blob.csi.azure.com", "smb.csi.k8s.io",
    "efs.csi.aws.com",    "s3.csi.aws.com",     "gcsfuse.csi.storage.gke.io"};

bool restrictsEveryPod(const Json& policy) {
    const auto* selector = base::at(policy, "/spec/podSelector");
    return selector == nullptr || selector->empty();
}

bool hasProxyVariable(const Json& pod) {
    return std::ranges::any_of(base::arrayAt(api::mainContainer(pod), "/env"), [](const Json& one) {
        return base::lowerCase(base::textAt(one, "/name")) == "https_proxy";
    });
}

// Returns the platforms, such as "linux/arm64", of the nodes without taints.
std::set<std::string> untaintedPlatforms(const std::vector<Json>& nodes) {
    std::set<std::string> out;
    for (const auto& node : nodes) {
        if (base::arrayAt(node, "/spec/taints").empty()) {
            out.insert(base::textAt(node, "/status/nodeInfo/operatingSystem") + "/" +
                       base::textAt(node, "/status/nodeInfo/architecture"));
        }
    }
    return out;
}

template <size_t N, class Matches>
std::vector<Check> checksOfKnown(const std::array<KnownAddOn, N>& known,
                                 const std::vector<Json>& objects, const Matches& matches) {
    std::vector<Check> out;
    for (const auto& addOn : known) {
        if (std::ranges::any_of(objects, [&](const Json& one) { return matches(one, addOn); })) {
            out.push_back({Verdict::Warning, addOn.what, addOn.remedy});
        }
    }
    return out;
}

}  // namespace

Check storageCheck(const std::vector<Json>& storageClasses) {
    const auto found = std::ranges::find_if(storageClasses, [](const Json& one) {
        return base::viewAt(one,
                            "/metadata/annotations/storageclass.kubernetes.io~1is-default-class") ==
               "true";
    });
    if (found == storageClasses.end()) {
        return {Verdict::Warning, "no default StorageClass",
                "databases and queues would stay Pending: set `storage.storageClassName` in each, "
                "or: kubectl annotate storageclass NAME "
                "storageclass.kubernetes.io/is-default-class=true"};
    }
    const auto driver = base::textAt(*found, "/provisioner");
    if (std::ranges::contains(kDriversWithOwnOwners, driver)) {
        return {Verdict::Warning,
                "the default StorageClass " + base::textAt(*found, "/metadata/name") + " (" +
                    driver + ") may not let a pod own its files",
                "PostgreSQL would refuse its data: set `storage.storageClassName` to a class of "
                "block volumes"};
    }
    const bool grows = base::boolAt(*found, "/allowVolumeExpansion").value_or(false);
    return {Verdict::Good,
            "default StorageClass " + base::textAt(*found, "/metadata/name") +
                (grows ? "" : ", whose volumes cannot grow"),
            ""};
}

std::vector<Check> propertyChecks(const ClusterProperties& cluster) {
    std::vector<Check> out;
    if (cluster.isOpenShift) {
        out.push_back(
            {Verdict::Warning, "OpenShift assigns user IDs",
             "`helm install` detects that, and `helm template` needs --set openShift=true. "
             "Your image has to run as any user (docs/platforms.md#openshift)"});
    }
    if (cluster.firstFamily == "IPv6") {
        out.push_back({Verdict::Warning, "Services use IPv6",
                       "your application has to listen on ::, not on 0.0.0.0"});
    }
    if (const auto policy = std::ranges::find_if(cluster.policies, restrictsEveryPod);
        policy != cluster.policies.end()) {
        out.push_back({Verdict::Warning,
                       "the NetworkPolicy " + base::textAt(*policy, "/metadata/namespace") + "/" +
                           base::textAt(*policy, "/metadata/name") +
                           " restricts every pod of its namespace",
                       "apply the policies of docs/platforms.md#default-deny"});
    }
    if (std::ranges::any_of(cluster.systemPods, hasProxyVariable)) {
        out.push_back({Verdict::Warning, "pods use an HTTP proxy",
                       "database backups cannot use it: allow a direct connection to their store, "
                       "and add .svc to NO_PROXY for your application"});
    }
    if (const auto platforms = untaintedPlatforms(cluster.nodes); platforms.size() > 1) {
        out.push_back({Verdict::Warning,
                       "nodes run both " + *platforms.begin() + " and " + *platforms.rbegin(),
                       "unless every image runs on both, set `nodeSelector` in the chart and in "
                       "each tier's `overrides`"});
    }
    return out;
}

std::vector<Check> controllerChecks(const std::vector<Json>& classes) {
    return checksOfKnown(kKnownControllers, classes, [](const Json& one, const KnownAddOn& addOn) {
        const bool isOfIngress = base::at(one, "/spec/controller") != nullptr;
        const auto name =
            base::viewAt(one, isOfIngress ? "/spec/controller" : "/spec/controllerName");
        return name.contains(addOn.part) &&
               (addOn.kind.empty() || (addOn.kind == "IngressClass") == isOfIngress);
    });
}

std::vector<Check> webhookChecks(const std::vector<Json>& configurations) {
    return checksOfKnown(kKnownWebhooks, configurations,
                         [](const Json& one, const KnownAddOn& addOn) {
                             const auto& webhooks = base::arrayAt(one, "/webhooks");
                             return std::ranges::any_of(webhooks, [&](const Json& webhook) {
                                 return base::viewAt(webhook, "/name").contains(addOn.part);
                             });
                         });
}

}  // namespace cli
