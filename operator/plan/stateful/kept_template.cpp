#include "plan/stateful/kept_template.h"

#include <array>
#include <utility>
#include <vector>

#include "api/condition.h"
#include "api/default_images.h"
#include "plan/common/annotations.h"
#include "plan/diff.h"

namespace plan {
namespace {

using base::Json;

// On the workload: hashes of the inputs and of the template as the operator rendered it.
constexpr const char* kInputsHash = "scalableapp.dev/template-inputs";
constexpr const char* kTemplateHash = "scalableapp.dev/template-hash";
constexpr const char* kPending = "scalableapp.dev/restart-pending";
// On the workload: the spec chose its image, so a return to the default is a change of the spec.
constexpr const char* kNamedImage = "scalableapp.dev/named-image";
// On a proxy's workload: a request that 0.3 or 0.4 answered, which left no mark on the template.
constexpr const char* kAnsweredRequest = "scalableapp.dev/restart-answered";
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

Json overridesAsInput(const api::Overrides& overrides) {
    auto tolerations = Json::array();
    for (const auto& one : overrides.tolerations) {
        tolerations.push_back(Json::array(
            {one.key, one.operator_, one.value, one.effect, one.tolerationSeconds.value_or(-1)}));
    }
    return {{"labels", pairsAsInput(overrides.labels)},
            {"annotations", pairsAsInput(overrides.annotations)},
            {"nodeSelector", overrides.nodeSelector},
            {"tolerations", std::move(tolerations)},
            {"serviceAccountName", overrides.serviceAccountName},
            {"imagePullSecrets", overrides.imagePullSecrets},
            {"podTemplatePatch", overrides.podTemplatePatch}};
}

// The first release recorded no inputs. What was changed while the operator was being upgraded shows
// in the server's container, or is a field that the first release did not have.
bool changedSinceFirstRelease(const Json& running, const Json& inputs) {
    const std::string server = "/spec/template/spec/containers/0";
    if (inputs.contains("overrides") || inputs.contains("parameters") ||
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

// A template that is already the current one needs no adoption, and leaves no restart pending.
bool adoptsProxy(const Json& pod, const Json& runningPod, const ProxyTemplate& proxy) {
    return proxy.adoptable && differs(pod, runningPod);
}

// Marks `set` with the latest request for a restart, and returns whether that request is new.
bool answerRestartRequest(Json& set, const Json& running, const Json& runningPod, bool isProxy) {
    const auto request = annotationOf(running, kRestartRequested);
    const auto before = annotationOf(runningPod, kRestartedAt);
    const bool answeredEarlier = isProxy && !request.empty() &&
                                 (annotationOf(running, kInputsHash).empty() ||
                                  annotationOf(running, kAnsweredRequest) == request);
    if (answeredEarlier) {
        set["metadata"]["annotations"][kAnsweredRequest] = request;
    }
    const auto& latest = request.empty() || answeredEarlier ? before : request;
    if (!latest.empty()) {
        set["spec"]["template"]["metadata"]["annotations"][kRestartedAt] = latest;
    }
    return latest != before;
}

struct ImageInput {
    const char* name;
    const char* container;   // null: the first
    const char* annotation;  // has the input where the template has another text, as with a digest
};

constexpr std::array<ImageInput, 2> kImageInputs{
    {{"image", nullptr, "scalableapp.dev/image-input"},
     {"proxyImage", "proxy", "scalableapp.dev/proxy-image-input"}}};

std::string imageInTemplate(const Json& set, const ImageInput& input) {
    for (const auto& container : base::arrayAt(set, "/spec/template/spec/containers")) {
        if (input.container == nullptr || base::viewAt(container, "/name") == input.container) {
            return base::textAt(container, "/image");
        }
    }
    return "";
}

std::string recordedImageInput(const Json& set, const ImageInput& input) {
    const auto recorded = annotationOf(set, input.annotation);
    return recorded.empty() ? imageInTemplate(set, input) : recorded;
}

void recordImageInputs(Json& set, const Json& inputs) {
    for (const auto& input : kImageInputs) {
        const auto image = base::textAt(inputs, std::string("/") + input.name);
        if (image.empty() || image == imageInTemplate(set, input)) {
            set["metadata"]["annotations"].erase(input.annotation);
        } else {
            set["metadata"]["annotations"][input.annotation] = image;
        }
    }
}

// The inputs as they would be if the operator's default images were still those of `running`.
Json withRunningDefaults(Json inputs, const Json& running, bool imageIsDefault) {
    for (const auto& input : kImageInputs) {
        const bool isDefault =
            input.container != nullptr || (imageIsDefault && !hasNamedImage(running));
        if (isDefault && inputs.contains(input.name)) {
            inputs[input.name] = recordedImageInput(running, input);
        }
    }
    return inputs;
}

}  // namespace

bool namesImage(const Json& spec, const std::string& tier) {
    const auto image = base::textAt(spec, "/" + tier + "/image");
    return !image.empty() && image != api::kFormerHaproxyImage && image != api::kFormerNginxImage;
}

bool hasDefaultImage(const api::ScalableApp& app, const std::string& tier) {
    return app.rawSpec && !namesImage(*app.rawSpec, tier);
}

Json imageIsDefaultInput(const api::ScalableApp& app, const std::string& tier,
                         bool imageIsDefault) {
    const bool isDropped =
        app.rawSpec && (!app.rawSpec->contains(tier) ||
                        base::at(*app.rawSpec, "/" + tier + "/external") != nullptr);
    return isDropped ? Json() : Json(imageIsDefault);
}

Json pairsAsInput(const std::vector<api::NameValue>& pairs) {
    auto out = Json::array();
    for (const auto& pair : pairs) {
        out.push_back(Json::array({pair.name, pair.value}));
    }
    return out;
}

Json templateInputs(const std::string& image, const api::Resources& resources,
                    const api::Overrides& overrides) {
    return {{"image", image},
            {"resources", {{"requests", resources.requests}, {"limits", resources.limits}}},
            {"overrides", overridesAsInput(overrides)}};
}

bool wasReadyWithThisSpec(const api::ScalableApp& app, const char* condition) {
    const auto* ready = api::findCondition(app.conditions, condition);
    return ready != nullptr && ready->status == api::kTrue &&
           ready->observedGeneration == app.generation;
}

Json withKeptTemplate(Json set, const Json* running, const Json& inputs,
                      std::optional<ProxyTemplate> proxy) {
    Json given = withoutEmpty(inputs);
    const bool hasImage = inputs.contains(kImageIsDefault);
    const bool wasNamed = running != nullptr && hasNamedImage(*running);
    const bool imageIsDefault = hasImage && given.value(kImageIsDefault, !wasNamed);
    if (hasImage) {
        given.erase(kImageIsDefault);
    }
    const auto* kept = running == nullptr ? nullptr : base::at(*running, "/spec/template");
    const bool requested =
        kept != nullptr && answerRestartRequest(set, *running, *kept, proxy.has_value());
    const std::string inputsHash = intentHash(given);
    const std::string templateHash = intentHash(set["spec"]["template"]);
    set["metadata"]["annotations"][kInputsHash] = inputsHash;
    set["metadata"]["annotations"][kTemplateHash] = templateHash;
    if (hasImage && !imageIsDefault) {
        set["metadata"]["annotations"][kNamedImage] = "true";
    }
    recordImageInputs(set, given);

    if (kept == nullptr || annotationOf(*running, kTemplateHash) == templateHash || requested ||
        (proxy && proxy->mustBeCurrent)) {
        return set;
    }
    const std::string inputsBefore = annotationOf(*running, kInputsHash);
    const Json inForce =
        inputsBefore == inputsHash ? given : withRunningDefaults(given, *running, imageIsDefault);
    bool sameInputs = inputsBefore == intentHash(inForce);
    if (inputsBefore.empty()) {
        // A new default image waits here too.
        const bool sameImage = imageIsDefault || imageInTemplate(set, kImageInputs[0]) ==
                                                     imageInTemplate(*running, kImageInputs[0]);
        sameInputs = sameImage && (proxy ? adoptsProxy(set["spec"]["template"], *kept, *proxy)
                                         : !changedSinceFirstRelease(*running, given));
    }
    if (!sameInputs) {
        return set;
    }
    set["spec"]["template"] = *kept;
    recordImageInputs(set, inForce);
    auto& annotations = set["metadata"]["annotations"];
    annotations[kInputsHash] = intentHash(inForce);
    annotations[kPending] = "true";
    // It goes on describing the template in force, so a downgrade finds nothing pending.
    const std::string hashBefore = annotationOf(*running, kTemplateHash);
    annotations[kTemplateHash] = hashBefore.empty() ? "unknown" : hashBefore;
    return set;
}

std::string imageInputOf(const Json& set) {
    return recordedImageInput(set, kImageInputs[0]);
}

bool hasNamedImage(const Json& set) {
    return !annotationOf(set, kNamedImage).empty();
}

bool restartPending(const Json& set) {
    return !annotationOf(set, kPending).empty();
}

std::string restartAdvice(const api::ScalableApp& app, const std::string& tier) {
    return "kubectl scalableapp restart " + app.name + " -n " + app.namespace_ + " --tier " + tier;
}

}  // namespace plan
