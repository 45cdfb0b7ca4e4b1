#include "reconcile/resources.h"

#include "api/labels.h"
#include "base/json.h"
#include "plan/plan.h"

namespace reconcile {

const kube::ResourceType& scalableApps() {
    static const kube::ResourceType kType{"scalableapp.dev", "v1alpha1", "scalableapps",
                                          "ScalableApp", true};
    return kType;
}

const kube::ResourceType& chaosRuns() {
    static const kube::ResourceType kType{"scalableapp.dev", "v1alpha1", "chaosruns", "ChaosRun",
                                          true};
    return kType;
}

const std::vector<kube::ResourceType>& childTypes() {
    static const std::vector<kube::ResourceType> kTypes{
        {"apps", "v1", "deployments", "Deployment", true},
        {"apps", "v1", "replicasets", "ReplicaSet", true},
        {"apps", "v1", "statefulsets", "StatefulSet", true},
        {"apps", "v1", "controllerrevisions", plan::kReleaseStoreKind, true},
        {"batch", "v1", "cronjobs", "CronJob", true},
        {"batch", "v1", "jobs", "Job", true},
        {"", "v1", "pods", "Pod", true},
        {"", "v1", "services", "Service", true},
        {"autoscaling", "v2", "horizontalpodautoscalers", "HorizontalPodAutoscaler", true},
        {"policy", "v1", "poddisruptionbudgets", "PodDisruptionBudget", true},
        {"networking.k8s.io", "v1", "ingresses", "Ingress", true},
        {"networking.k8s.io", "v1", "networkpolicies", "NetworkPolicy", true},
        {"", "v1", "persistentvolumeclaims", "PersistentVolumeClaim", true},
        {"", "v1", "serviceaccounts", "ServiceAccount", true},
        {"rbac.authorization.k8s.io", "v1", "roles", "Role", true},
        {"rbac.authorization.k8s.io", "v1", "rolebindings", "RoleBinding", true},
    };
    return kTypes;
}

const std::vector<kube::ResourceType>& optionalTypes() {
    static const std::vector<kube::ResourceType> kTypes{
        {plan::kGatewayGroup, "v1", "gateways", "Gateway", true},
        {plan::kGatewayGroup, "v1", "httproutes", "HTTPRoute", true},
    };
    return kTypes;
}

std::string childSelector(const kube::ResourceType& type, const std::string& ofApps) {
    // The revisions of StatefulSets have the application's label too, and they are large.
    return type.kind == plan::kReleaseStoreKind
               ? ofApps + "," + api::kTierLabel + "=" + plan::kReleaseStoreTier
               : ofApps;
}

const kube::ResourceType* childType(const std::string& apiVersion, const std::string& kind) {
    for (const auto* types : {&childTypes(), &optionalTypes()}) {
        for (const auto& type : *types) {
            if (type.kind == kind && type.apiVersion() == apiVersion) {
                return &type;
            }
        }
    }
    return nullptr;
}

}  // namespace reconcile
