#include "api/pod_fields.h"

#include <algorithm>
#include <set>

#include "base/quantity.h"

namespace api {
namespace {

constexpr TextBounds kReference{1, 253};

// Labels or annotations; `what`: the word for one of them.
void readPairs(Fields& from, const char* name, std::string_view about, const std::string& what,
               size_t maxLength, std::vector<NameValue>& out) {
    from.list(name, out, {.most = 32, .key = "name"}, about, [&](Fields& item, NameValue& pair) {
        item.requiredText("name", pair.name, {1, 317}, "name it", "Name of the " + what + ".");
        item.require("value", "give it a value");
        item.alwaysWritten().text("value", pair.value, {0, maxLength},
                                  "Value of the " + what + ".");
        if (what == "label") {
            item.rule(
                !pair.name.starts_with("scalableapp.dev/") &&
                    !pair.name.starts_with("app.kubernetes.io/"),
                "labels of `scalableapp.dev/` and `app.kubernetes.io/` belong to the operator: "
                "choose another prefix",
                {"!self.startsWith('scalableapp.dev/') && !self.startsWith('app.kubernetes.io/')",
                 "name"});
        }
    });
}

bool validEnvName(const std::string& name) {
    auto isDigit = [](char c) { return c >= '0' && c <= '9'; };
    return !name.empty() && !isDigit(name.front()) &&
           std::all_of(name.begin(), name.end(), [&](char c) {
               return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || isDigit(c) || c == '_' ||
                      c == '.' || c == '-';
           });
}

void readKey(Fields& from, const char* name, const std::string& kind,
             std::optional<KeyReference>& out) {
    from.object(name, out, "A key of a " + kind + " in the same namespace.",
                [&](Fields& reference, KeyReference& key) {
                    reference.naming(kind == "Secret" ? Names::Secret : Names::Nothing)
                        .requiredText("name", key.name, kReference, "name the object",
                                      "Name of the " + kind + ".");
                    reference.requiredText("key", key.key, kReference, "name the key within it",
                                           "Key within the " + kind + ".");
                });
}

// What the downward API has for the environment.
bool isPodField(const std::string& path) {
    static const std::set<std::string> kPaths{"metadata.name",
                                              "metadata.namespace",
                                              "metadata.uid",
                                              "spec.nodeName",
                                              "spec.serviceAccountName",
                                              "status.hostIP",
                                              "status.hostIPs",
                                              "status.podIP",
                                              "status.podIPs"};
    bool entry =
        (path.starts_with("metadata.labels['") || path.starts_with("metadata.annotations['")) &&
        path.ends_with("']");
    return kPaths.contains(path) || entry;
}

void readOwnFields(Fields& source, EnvVar& out) {
    source.object("fieldRef", "Selects a field of the pod.", [&](Fields& from) {
        from.requiredText("fieldPath", out.fieldRef, {1, 128},
                          "name the field, for example `metadata.name`",
                          "Path of the field, such as `metadata.name` or `status.podIP`.");
        from.rule(
            isPodField(out.fieldRef),
            "`fieldPath` must be one that the environment can have, for example "
            "`metadata.name`, `metadata.labels['team']`, `spec.nodeName` or `status.podIP`",
            {"self.matches('^(metadata[.](name|namespace|uid|(labels|annotations)\\\\[.+\\\\])|"
             "spec[.](nodeName|serviceAccountName)|status[.](hostIPs?|podIPs?))$')",
             "fieldPath"});
    });
    source.object("resourceFieldRef", "Selects a resource request or limit of the container.",
                  [&](Fields& from) {
                      from.require("resource", "name it, for example `limits.memory`");
                      from.oneOf("resource", out.resourceFieldRef,
                                 {"limits.cpu", "limits.memory", "requests.cpu", "requests.memory"},
                                 "Resource to select. CPU is in whole cores, memory in bytes.");
                  });
}

bool requestsFit(const Resources& resources) {
    return std::all_of(
        resources.requests.begin(), resources.requests.end(), [&](const auto& request) {
            auto limit = resources.limits.find(request.first);
            auto least = base::Quantity::parse(request.second);
            auto most = base::Quantity::parse(limit != resources.limits.end() ? limit->second : "");
            return !least || !most || *least <= *most;
        });
}

}  // namespace

void readEnv(Fields& from, std::vector<EnvVar>& out, std::string_view about, size_t most) {
    from.list(
        "env", out, {.most = most, .key = "name"}, about, [&](Fields& item, EnvVar& variable) {
            item.requiredText("name", variable.name, {1, 256}, "name the variable",
                              "Name of the variable.");
            item.text("value", variable.value, {0, 32768},
                      "Literal value. For sensitive data, reference a Secret instead.");
            bool referred = false;
            item.object("valueFrom", "Source of the value.", [&](Fields& source) {
                referred = true;
                readKey(source, "secretKeyRef", "Secret", variable.secretKeyRef);
                readKey(source, "configMapKeyRef", "ConfigMap", variable.configMapKeyRef);
                readOwnFields(source, variable);
                int sources = (variable.secretKeyRef ? 1 : 0) + (variable.configMapKeyRef ? 1 : 0) +
                              (variable.fieldRef.empty() ? 0 : 1) +
                              (variable.resourceFieldRef.empty() ? 0 : 1);
                source.rule(
                    sources == 1,
                    "`valueFrom` must have exactly one of `secretKeyRef`, "
                    "`configMapKeyRef`, `fieldRef` and `resourceFieldRef`",
                    {"(has(self.secretKeyRef) ? 1 : 0) + (has(self.configMapKeyRef) ? 1 : 0) "
                     "+ (has(self.fieldRef) ? 1 : 0) + (has(self.resourceFieldRef) ? 1 : 0) "
                     "== 1"});
            });
            item.rule(variable.value.has_value() != referred,
                      "an environment variable must have exactly one of `value` and `valueFrom`",
                      {"has(self.value) != has(self.valueFrom)"});
            item.rule(validEnvName(variable.name),
                      "`name` of an environment variable must consist of letters, digits, '_', '-' "
                      "or '.', and may not begin with a digit",
                      {"self.matches('^[A-Za-z_.-][A-Za-z0-9_.-]*$')", "name"});
        });
}

void readStorageFields(Fields& from, Storage& out) {
    from.integer("sizeGiB", out.sizeGiB, 1, 65536,
                 "Size of the PVC, in GiB. Can be increased if the StorageClass allows expansion, "
                 "but never decreased.");
    from.text("storageClassName", out.storageClassName, {.most = 253, .emptyByDefault = true},
              "StorageClass of the PVC. Defaults to the cluster's default class. Cannot be "
              "changed.");
}

void readStorage(Fields& tier, Storage& out, std::string_view about,
                 const std::function<void(Fields&)>& more) {
    tier.object(
        "storage", about,
        [&](Fields& from) {
            readStorageFields(from, out);
            from.serverRule(kSizeOnlyGrows, {"self >= oldSelf", "sizeGiB"});
            from.serverRule(kClassIsFixed, {"self == oldSelf", "storageClassName"});
            if (more) {
                more(from);
            }
        },
        Absent::AllDefaults);
}

void readResources(Fields& tier, Resources& out, std::string_view about) {
    tier.object("resources", about, [&](Fields& from) {
        from.quantities(
            "requests", out.requests,
            "Resources reserved for each pod, by name; not greater than `limits`. Write "
            "`cpu: 500m`, not 0.5.");
        from.quantities("limits", out.limits, "Maximum resources that each pod may use, by name.");
        // Kubernetes 1.31 to 1.33 estimate the cost of comparing two quantities without their
        // maxLength, and refuse a CRD that has this rule. The chart's admission policy has it instead.
        from.rule(
            requestsFit(out),
            "`requests` must not be greater than `limits`: lower the request or raise the limit",
            {});
    });
}

void readAnnotations(Fields& from, std::vector<NameValue>& out, std::string_view about) {
    readPairs(from, "annotations", about, "annotation", 4096, out);
    from.rule(
        std::none_of(out.begin(), out.end(),
                     [](const NameValue& one) { return one.name.starts_with("scalableapp.dev/"); }),
        "annotations of `scalableapp.dev/` belong to the operator: choose another prefix",
        {"!self.startsWith('scalableapp.dev/')", "annotations[].name"});
}

void readLabels(Fields& from, std::vector<NameValue>& out, std::string_view about) {
    readPairs(from, "labels", about, "label", 63, out);
}

void readPullSecrets(Fields& from, std::vector<std::string>& out, std::string_view about) {
    from.list("imagePullSecrets", out, {.most = 8, .key = "name"}, about,
              [&](Fields& item, std::string& name) {
                  item.naming(Names::Secret)
                      .requiredText("name", name, kReference, "name the Secret",
                                    "Name of the Secret.");
              });
}

void readTolerations(Fields& overrides, std::vector<Toleration>& out) {
    overrides.list(
        "tolerations", out, {.most = 32}, "Node taints that the pods tolerate.",
        [&](Fields& item, Toleration& toleration) {
            item.text("key", toleration.key, {0, 317},
                      "Key of the taint. Empty matches all taints.");
            item.alwaysWritten().oneOf("operator", toleration.operator_, {"Equal", "Exists"},
                                       "How key and value are compared.");
            item.text("value", toleration.value, {0, 63}, "Value of the taint.");
            item.oneOf("effect", toleration.effect, {"NoSchedule", "PreferNoSchedule", "NoExecute"},
                       "Effect of the taint. Empty matches all effects.");
            item.integer("tolerationSeconds", toleration.tolerationSeconds, 0, 604800,
                         "How long a `NoExecute` taint is tolerated, in seconds.");
            item.rule(!toleration.key.empty() || toleration.operator_ == "Exists",
                      "a toleration without `key` must have `operator: Exists`",
                      {"(has(self.key) && self.key != '') || (has(self.operator) && self.operator "
                       "== 'Exists')"});
            item.rule(toleration.value.empty() || toleration.operator_ == "Equal",
                      "`value` may not be set when `operator` is `Exists`",
                      {"!(has(self.value) && self.value != '') || !has(self.operator) || "
                       "self.operator == 'Equal'"});
        });
}

void readOverrides(Fields& tier, Overrides& out, std::string_view about) {
    tier.object("overrides", about, [&](Fields& from) {
        readLabels(from, out.labels, "Additional labels of the pods.");
        readPairs(from, "annotations", "Additional annotations of the pods.", "annotation", 4096,
                  out.annotations);
        from.textMap("nodeSelector", out.nodeSelector, 32, 63,
                     "Labels that a node must have to run the pods.");
        readTolerations(from, out.tolerations);
        from.naming(Names::Account)
            .text("serviceAccountName", out.serviceAccountName, {0, 253},
                  "The ServiceAccount of the pods; its token is not mounted.");
        // Credentials change independently of releases.
        auto ofSecrets = from.inherited();
        ofSecrets.effect = std::min(ofSecrets.effect, Effect::Held);
        readPullSecrets(from[ofSecrets], out.imagePullSecrets,
                        "Secrets with credentials for the image registry.");
        from.jsonObject(
            "podTemplatePatch", out.podTemplatePatch, 16384,
            "Strategic merge patch of the pod template, for settings that no field covers. An "
            "object or a JSON string, such as `{spec: {priorityClassName: high}}`. Containers, "
            "volumes, environment variables and similar lists are merged by key (`kubectl "
            "scalableapp plan` shows the container names); other lists are replaced. null or "
            "\"$patch\": \"delete\" removes an entry. Selector labels cannot be changed.");
    });
}

}  // namespace api
