#include "plan/stateful/kept_template.h"

#include <utility>
#include <vector>

#include "plan/common/annotations.h"
#include "plan/diff.h"

namespace plan {
namespace {

using base::Json;

// On the StatefulSet: hashes of the inputs and of the template as the operator rendered it.
constexpr const char* kInputsHash = "scalableapp.dev/template-inputs";
constexpr const char* kTemplateHash = "scalableapp.dev/template-hash";
constexpr const char* kPending = "scalableapp.dev/restart-pending";
// On the template: the request that it answers.
constexpr const char* kRestartedAt = "scalableapp.dev/restarted-at";

Json withoutEmpty(const Json& value) {
    if (!value.is_object()) {
        return value;
    }
    auto out = Json::object();
    for (const auto& [key, member] : value.items()) {
        Json kept = withoutEmpty(member);
        if (!kept.empty() && !(kept.is_string() && kept.get_ref<const std::string&>().empty())) {
            out[key] = std::move(kept);
        }
    }
    return out;
}

Json byName(const std::vector<api::NameValue>& pairs) {
    auto out = Json::array();
    for (const auto& pair : pairs) {
        out.push_back(Json::array({pair.name, pair.value}));
    }
    return out;
}

Json overridesAsInput(const api::Overrides& overrides) {
    auto tolerations = Json::array();
    for (const auto& one : overrides.tolerations) {
        tolerations.push_back(Json::array(
            {one.key, one.operator_, one.value, one.effect, one.tolerationSeconds.value_or(-1)}));
    }
    return {{"labels", byName(overrides.labels)},
            {"annotations", byName(overrides.annotations)},
            {"nodeSelector", overrides.nodeSelector},
            {"tolerations", std::move(tolerations)},
            {"serviceAccountName", overrides.serviceAccountName},
            {"imagePullSecrets", overrides.imagePullSecrets},
            {"podTemplatePatch", overrides.podTemplatePatch}};
}

// The first release recorded no inputs. What was changed while the operator was being upgraded shows
// in the server's container, or is a field that the first release did not have.
bool changedSinceFirstRelease(const Json& set, const Json& running, const Json& inputs) {
    const std::string server = "/spec/template/spec/containers/0";
    if (base::textAt(set, server + "/image") != base::textAt(running, server + "/image") ||
        inputs.contains("overrides") || inputs.contains("parameters") ||
        inputs.contains("exporter")) {
        return true;
    }
    if (inputs.contains("replicas") &&
        base::intAt(inputs, "/replicas") != base::intAt(running, "/spec/replicas")) {
        return true;
    }
    const auto* given = base::at(inputs, "/resources");
    const auto* there = base::at(running, server + "/resources");
    return given != nullptr && (there == nullptr || differs(*given, *there));
}

}  // namespace

Json templateInputs(const std::string& image, const api::Resources& resources,
                    const api::Overrides& overrides) {
    return {{"image", image},
            {"resources", {{"requests", resources.requests}, {"limits", resources.limits}}},
            {"overrides", overridesAsInput(overrides)}};
}

Json withKeptTemplate(Json set, const Json* running, const Json& inputs) {
    const Json given = withoutEmpty(inputs);
    const std::string request = running == nullptr ? "" : annotationOf(*running, kRestartRequested);
    if (!request.empty()) {
        set["spec"]["template"]["metadata"]["annotations"][kRestartedAt] = request;
    }
    const std::string inputsHash = intentHash(given);
    const std::string templateHash = intentHash(set["spec"]["template"]);
    set["metadata"]["annotations"][kInputsHash] = inputsHash;
    set["metadata"]["annotations"][kTemplateHash] = templateHash;

    const auto* kept = running == nullptr ? nullptr : base::at(*running, "/spec/template");
    if (kept == nullptr || annotationOf(*running, kTemplateHash) == templateHash ||
        (!request.empty() && annotationOf(*kept, kRestartedAt) != request)) {
        return set;
    }
    const std::string inputsBefore = annotationOf(*running, kInputsHash);
    if (inputsBefore.empty() ? changedSinceFirstRelease(set, *running, given)
                             : inputsBefore != inputsHash) {
        return set;
    }
    set["spec"]["template"] = *kept;
    auto& annotations = set["metadata"]["annotations"];
    annotations[kPending] = "true";
    // It goes on describing the template in force, so a downgrade finds nothing pending.
    const std::string hashBefore = annotationOf(*running, kTemplateHash);
    annotations[kTemplateHash] = hashBefore.empty() ? "unknown" : hashBefore;
    return set;
}

bool restartPending(const Json& set) {
    return !annotationOf(set, kPending).empty();
}

}  // namespace plan
