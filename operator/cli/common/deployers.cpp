#include "cli/common/deployers.h"

#include <algorithm>
#include <set>

namespace cli {
namespace {

using base::Json;

// The members of the spec, and of its objects one level down, by their paths.
Json specFieldsByPath(const Json& app) {
    auto out = Json::object();
    const auto spec = app.value("spec", Json::object());
    for (const auto& section : spec.items()) {
        if (!section.value().is_object()) {
            out[section.key()] = section.value();
            continue;
        }
        for (const auto& field : section.value().items()) {
            out[section.key() + "." + field.key()] = field.value();
        }
    }
    return out;
}

std::string editedSpecFields(const Json& before, const Json& after) {
    const auto was = specFieldsByPath(before);
    const auto is = specFieldsByPath(after);
    std::set<std::string> paths;
    for (const auto* fields : {&was, &is}) {
        for (const auto& field : fields->items()) {
            if (!base::sameJson(was.value(field.key(), Json()), is.value(field.key(), Json()))) {
                paths.insert(field.key());
            }
        }
    }
    std::string out;
    for (const auto& path : paths) {
        out += (out.empty() ? "`" : ", `") + path + "`";
    }
    return out;
}

// The note is conditional because an earlier edit may have taken a field from the tool, after which
// the entry no longer shows that the tool's manifest sets it.
std::string noteForDeployer(const Json& entry, const std::string& fields) {
    const auto note = [&](const std::string& tool, const char* consequence) {
        return tool + " deploys this application. If its manifest has another value for " + fields +
               ", " + consequence;
    };
    const auto manager = base::viewAt(entry, "/manager");
    if (manager == "helm") {
        return note(
            "Helm",
            base::viewAt(entry, "/operation") == "Apply"
                ? "the next `helm upgrade` needs --force-conflicts, and overwrites this change."
                : "make this change there too: `helm upgrade` overwrites it only when that value "
                  "changes.");
    }
    if (manager == "kustomize-controller") {
        return note("Flux",
                    "the next reconciliation undoes this change: commit it, or run `flux suspend "
                    "kustomization NAME`.");
    }
    if (manager == "helm-controller") {
        return note("Flux",
                    "the next upgrade or drift correction can undo this change: commit it, or run "
                    "`flux suspend helmrelease NAME`.");
    }
    if (manager == "argocd-controller" || manager == "argocd-application-controller") {
        return note("Argo CD",
                    "the next sync undoes this change: commit it, or turn automated sync off.");
    }
    return "";
}

}  // namespace

std::vector<std::string> notesForDeployers(const Json& managedFields, const Json& before,
                                           const Json& after) {
    const auto fields = editedSpecFields(before, after);
    std::vector<std::string> out;
    for (const auto& entry : managedFields) {
        auto note = fields.empty() ? "" : noteForDeployer(entry, fields);
        if (!note.empty() && std::ranges::find(out, note) == out.end()) {
            out.push_back(std::move(note));
        }
    }
    // Server-side apply removes only the list items that the tool itself has written.
    if (!out.empty() && (fields.find("`workers`") != std::string::npos ||
                         fields.find("`jobs`") != std::string::npos)) {
        out.emplace_back(
            "A worker or job that this change adds can outlast a deployment whose manifest lacks "
            "it. Remove it with `kubectl edit` then.");
    }
    return out;
}

}  // namespace cli
