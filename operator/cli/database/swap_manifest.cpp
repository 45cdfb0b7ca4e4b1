#include "cli/database/swap_manifest.h"

#include <string>
#include <utility>

#include "base/json.h"
#include "cli/common/addresses.h"
#include "cli/common/generated_names.h"

namespace cli {
namespace {

using base::Json;

// Points references to the original application's Secrets and Services at those of its replacement.
// It walks the whole spec, because a `podTemplatePatch` can have such references at any depth.
class SwapRenaming {
  public:
    SwapRenaming(const api::ScalableApp& app, const std::string& name, GeneratedNames generated)
        : app_(app),
          name_(name),
          secrets_(std::move(generated.secrets)),
          addresses_(app, {.name = name, .namespace_ = app.namespace_, .host = ""},
                     std::move(generated.services)) {}

    void rename(Json& value, const std::string& field) const {
        if (field == "podTemplatePatch" && value.is_string()) {
            renameInPatchText(value);
        } else if (value.is_array() && (field == "command" || field == "args")) {
            renameInWords(value);
        } else if (value.is_array()) {
            for (auto& item : value) {
                rename(item, field);
            }
        } else if (value.is_object()) {
            renameInObject(value, field);
        }
    }

  private:
    void renameInObject(Json& object, const std::string& field) const {
        if (field == "secretKeyRef" || field == "secretRef" || field == "secret") {
            for (const std::string key : {"name", "secretName"}) {
                if (const auto secret = base::textAt(object, "/" + key);
                    secrets_.contains(secret)) {
                    object[key] = name_ + secret.substr(app_.name.size());
                }
            }
        }
        if (const auto text = base::stringAt(object, "/value");
            text && (field == "env" || field == "headers")) {
            object["value"] = addresses_.rewritten(*text, base::textAt(object, "/name"));
        }
        for (const auto& item : object.items()) {
            rename(item.value(), item.key());
        }
    }

    void renameInWords(Json& words) const {
        std::string flag;  // the previous argument if it is a flag, such as --host
        for (auto& word : words) {
            if (word.is_string()) {
                const auto text = word.get<std::string>();
                word = addresses_.rewritten(text, flag);
                flag = text.starts_with('-') ? text : "";
            }
        }
    }

    void renameInPatchText(Json& text) const {
        if (auto patch = base::parseJson(text.get<std::string>())) {
            rename(*patch, "");
            text = base::dumpJson(*patch);
        }
    }

    const api::ScalableApp& app_;
    std::string name_;
    std::set<std::string> secrets_;
    Addresses addresses_;
};

// Whether the label would make the tool that deployed the original prune the new application.
bool isLabelOfDeployTool(const std::string& label) {
    return label == "app.kubernetes.io/managed-by" || label == "app.kubernetes.io/instance" ||
           label.contains("helm.sh/") || label.contains("argoproj.io/") ||
           label.contains("fluxcd.io/");
}

}  // namespace

base::Result<Json> swapManifest(const Json& object, const api::ScalableApp& app,
                                const Json& restored) {
    if (api::peerOf(app.geo) != nullptr) {
        return base::fail(
            "--swap needs an application in one region: remove the other from "
            "`geo.regions` in its manifest, and pass that with -f");
    }
    auto generated = generatedNamesOf(app);
    if (!generated.refusals.empty()) {
        return base::fail("correct the spec of " + app.name +
                          " first: " + generated.refusals.front());
    }
    Json out = restored;
    out["spec"] = object.at("spec");
    SwapRenaming(app, base::textAt(restored, "/metadata/name"), std::move(generated))
        .rename(out["spec"], "spec");
    out["spec"]["database"] = restored.at("spec").at("database");
    if (const auto* storage = base::at(restored, "/spec/bucket/storage")) {
        out["spec"]["bucket"]["storage"] = *storage;
    }
    if (const auto* labels = base::at(object, "/metadata/labels")) {
        for (const auto& item : labels->items()) {
            if (!isLabelOfDeployTool(item.key())) {
                out["metadata"]["labels"][item.key()] = item.value();
            }
        }
    }
    if (auto checked = api::parseScalableApp(out, api::UnknownFields::Ignore); !checked) {
        return base::fail(checked.error().message + "; check --name");
    }
    return out;
}

}  // namespace cli
