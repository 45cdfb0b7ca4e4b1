#include "plan/pod/pod_template.h"

#include <algorithm>

#include "base/quantity.h"
#include "plan/pod/image_name.h"
#include "plan/pod/shared_claims.h"
#include "plan/pod/strategic_merge.h"
#include "plan/pod/web_pods.h"

namespace plan {
namespace {

using base::Json;

Json tolerationOf(const api::Toleration& toleration) {
    Json out{{"operator", toleration.operator_}};
    for (const auto& [field, value] :
         {std::pair{"key", toleration.key}, std::pair{"value", toleration.value},
          std::pair{"effect", toleration.effect}}) {
        if (!value.empty()) {
            out[field] = value;
        }
    }
    if (toleration.tolerationSeconds) {
        out["tolerationSeconds"] = *toleration.tolerationSeconds;
    }
    return out;
}

void putFields(Json& pod, const api::Overrides& overrides) {
    for (const auto& label : overrides.labels) {
        pod["metadata"]["labels"][label.name] = label.value;
    }
    for (const auto& annotation : overrides.annotations) {
        pod["metadata"]["annotations"][annotation.name] = annotation.value;
    }
    auto& spec = pod["spec"];
    if (!overrides.nodeSelector.empty()) {
        spec["nodeSelector"] = overrides.nodeSelector;
    }
    for (const auto& toleration : overrides.tolerations) {
        spec["tolerations"].push_back(tolerationOf(toleration));
    }
    for (const auto& secret : overrides.imagePullSecrets) {
        spec["imagePullSecrets"].push_back({{"name", secret}});
    }
    if (!overrides.serviceAccountName.empty()) {
        spec["serviceAccountName"] = overrides.serviceAccountName;
    }
}

bool isMapOfMaps(const Json& value) {
    return value.is_object() && std::all_of(value.begin(), value.end(),
                                            [](const Json& part) { return part.is_object(); });
}

// What others read of a pod they take to be of this form. "": it is; else where it is not.
std::string malformed(const Json& pod) {
    for (const char* map : {"labels", "annotations"}) {
        if (!pod["metadata"].value(map, Json::object()).is_object()) {
            return "`metadata." + std::string(map) + "` must be a map";
        }
    }
    for (const char* list : {"containers", "initContainers"}) {
        std::string field = "`spec." + std::string(list) + "`";
        const auto containers = pod["spec"].value(list, Json::array());
        if (!containers.is_array()) {
            return field + " must be a list";
        }
        for (const auto& container : containers) {
            if (!container.is_object() || !container.value("name", Json()).is_string()) {
                return field + " must have objects with a `name` only";
            }
            if (!isMapOfMaps(container.value("resources", Json::object()))) {
                return field + ": `resources` of \"" + container["name"].get<std::string>() +
                       "\" must be a map with the maps `requests` and `limits`";
            }
        }
    }
    return "";
}

base::Status patched(Json& pod, const std::string& text) {
    auto patch = base::parseJson(text);
    if (!patch) {
        return base::fail("`overrides.podTemplatePatch` is no JSON: " + patch.error().message);
    }
    if (!patch->is_object()) {
        return base::fail("`overrides.podTemplatePatch` must be a JSON object");
    }
    for (const auto& [field, value] : patch->items()) {
        if ((field != "metadata" && field != "spec") || !value.is_object()) {
            return base::fail("`overrides.podTemplatePatch` has \"" + field +
                              "\": it may have the objects `metadata` and `spec` only");
        }
    }
    auto merged = strategicMerge(pod, *patch);
    if (!merged) {
        return base::fail("`overrides.podTemplatePatch`: " + merged.error().message);
    }
    auto problem = malformed(pod);
    return problem.empty() ? base::Status{}
                           : base::fail("`overrides.podTemplatePatch`: " + problem);
}

void dropIdleTags(Json& pod) {
    for (const char* list : {"containers", "initContainers"}) {
        auto found = pod["spec"].find(list);
        for (size_t i = 0; found != pod["spec"].end() && i < found->size(); ++i) {
            auto image = (*found)[i].find("image");
            if (image != (*found)[i].end() && image->is_string()) {
                *image = withoutRedundantTag(image->get<std::string>());
            }
        }
    }
}

// The server keeps the account under an older name as well, and restores it from there when only
// the newer one is taken back: who writes both takes back both.
void nameAccountTwice(Json& pod) {
    auto account = pod["spec"].find("serviceAccountName");
    if (account != pod["spec"].end()) {
        pod["spec"]["serviceAccount"] = Json(*account);
    }
}

}  // namespace

Json spreadOver(const std::vector<const char*>& domains, const Json& selector) {
    auto out = Json::array();
    for (const char* domain : domains) {
        out.push_back({{"maxSkew", 1},
                       {"topologyKey", domain},
                       {"whenUnsatisfiable", "ScheduleAnyway"},
                       {"labelSelector", {{"matchLabels", selector}}},
                       {"matchLabelKeys", Json::array({"pod-template-hash"})}});
    }
    return out;
}

Json restrictedContainer() {
    return {{"allowPrivilegeEscalation", false}, {"capabilities", {{"drop", {"ALL"}}}}};
}

Json lockedContainer() {
    return {{"allowPrivilegeEscalation", false},
            {"readOnlyRootFilesystem", true},
            {"capabilities", {{"drop", {"ALL"}}}}};
}

Cause invalidPatch(const std::string& problem, const std::string& part) {
    return {.reason = "InvalidPatch", .part = part, .detail = problem, .needsHelp = true};
}

Json zoneAffinity(const std::vector<std::string>& zones) {
    Json inZone{{"key", kZoneDomain}, {"operator", "In"}, {"values", zones}};
    Json terms = Json::array({{{"matchExpressions", Json::array({inZone})}}});
    return {{"nodeAffinity",
             {{"requiredDuringSchedulingIgnoredDuringExecution", {{"nodeSelectorTerms", terms}}}}}};
}

Json annotationFile(const std::string& path, const std::string& annotation) {
    return {{"path", path},
            {"fieldRef",
             {{"apiVersion", "v1"}, {"fieldPath", "metadata.annotations['" + annotation + "']"}}}};
}

Json proxyPod(ProxyPod pod) {
    return {{"metadata", {{"labels", std::move(pod.labels)}}},
            {"spec",
             {{"automountServiceAccountToken", false},
              {"enableServiceLinks", false},
              {"terminationGracePeriodSeconds", pod.graceSeconds},
              {"securityContext",
               {{"runAsNonRoot", true},
                {"runAsUser", pod.user},
                {"runAsGroup", pod.user},
                {"seccompProfile", {{"type", "RuntimeDefault"}}}}},
              {"topologySpreadConstraints", spreadOver({kZoneDomain, kNodeDomain}, pod.selector)},
              {"containers", Json::array({std::move(pod.container)})},
              {"volumes", std::move(pod.volumes)}}}};
}

Json adminProbe(const char* path, int64_t timeout, int64_t period, int64_t failures) {
    return {{"httpGet", {{"path", path}, {"port", "admin"}, {"scheme", "HTTP"}}},
            {"periodSeconds", period},
            {"timeoutSeconds", timeout},
            {"failureThreshold", failures}};
}

Json proxyReadiness(const api::ScalableApp& app, const char* adminPath) {
    Json out = adminProbe(adminPath, 2, 1, 3);
    if (const auto& path = app.loadBalancer.healthPath; !path.empty()) {
        out["httpGet"]["path"] = path;
        out["httpGet"]["port"] = kWebPort;
    }
    return out;
}

Json proxyLiveness() {
    return adminProbe("/healthz", 5, 10, 6);
}

base::Result<Json> withOverrides(Json podTemplate, const api::Overrides& overrides,
                                 const Json& labels) {
    putFields(podTemplate, overrides);
    if (!overrides.podTemplatePatch.empty()) {
        auto done = patched(podTemplate, overrides.podTemplatePatch);
        if (!done) {
            return base::fail(done.error().message);
        }
    }
    podTemplate["metadata"]["labels"].update(labels);
    joinVolumesOfOneClaim(podTemplate);
    dropIdleTags(podTemplate);
    nameAccountTwice(podTemplate);
    return podTemplate;
}

api::Overrides withPlacementOf(api::Overrides own, const api::Overrides& other) {
    auto inherit = [](auto& field, const auto& given) {
        if (field.empty()) {
            field = given;
        }
    };
    inherit(own.nodeSelector, other.nodeSelector);
    inherit(own.tolerations, other.tolerations);
    inherit(own.serviceAccountName, other.serviceAccountName);
    inherit(own.imagePullSecrets, other.imagePullSecrets);
    return own;
}

Json proxyResources(const api::Resources& given) {
    struct Default {
        const char* name;
        const char* request;
        const char* limit;
    };
    auto [requests, limits] = given;
    // HAProxy has one thread and nginx two workers, so this CPU limit throttles neither.
    for (const auto& usual : {Default{"cpu", "100m", "2"}, Default{"memory", "64Mi", "512Mi"}}) {
        if (limits.contains(usual.name)) {
            continue;
        }
        const auto& request = requests.try_emplace(usual.name, usual.request).first->second;
        auto amount = base::Quantity::parse(request);
        bool larger = amount && *base::Quantity::parse(usual.limit) < *amount;
        limits[usual.name] = larger ? request : usual.limit;
    }
    Json out{{"requests", requests}, {"limits", limits}};
    if (requests.empty()) {
        out.erase("requests");
    }
    return out;
}

}  // namespace plan
