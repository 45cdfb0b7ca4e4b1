#include "cli/common/manifest.h"

#include <algorithm>
#include <climits>
#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <iterator>

#include "api/fields.h"
#include "base/text.h"
#include "cli/common/command.h"
#include "cli/common/yaml.h"
#include "kube/encoding.h"

namespace cli {
namespace {

struct Text {
    std::string name;
    std::string content;
};

// As kubectl takes them from a folder: those of this folder, in the order of their names.
std::vector<std::string> filesOf(const std::string& file) {
    std::error_code ignored;
    if (file == "-" || !std::filesystem::is_directory(file, ignored)) {
        return {file};
    }
    std::vector<std::string> out;
    for (std::filesystem::directory_iterator at(file, ignored), end; !ignored && at != end;
         at.increment(ignored)) {
        auto ending = at->path().extension();
        if (ending == ".yaml" || ending == ".yml" || ending == ".json") {
            out.push_back(at->path().string());
        }
    }
    std::sort(out.begin(), out.end());
    return out;
}

base::Result<Text> read(const std::string& file) {
    if (file == "-") {
        // One byte beyond the limit is enough for the parser to refuse the text.
        std::string content(kube::kMostYamlBytes + 1, '\0');
        std::cin.read(content.data(), std::ssize(content));
        content.resize(static_cast<size_t>(std::cin.gcount()));
        return Text{"standard input", std::move(content)};
    }
    auto content = kube::readFile(file);
    if (!content) {
        return base::fail("cannot read " + file + ": " + content.error().message);
    }
    return Text{file, std::move(*content)};
}

std::string kindOf(const base::Json& object) {
    return base::stringAt(object, "/kind").value_or("");
}

bool isOfKind(const base::Json& object, const std::string& kind) {
    return kindOf(object) == kind &&
           base::stringAt(object, "/apiVersion").value_or("").starts_with("scalableapp.dev/");
}

// `kubectl get -o yaml` gives a List: its items, each with the lines that it has.
std::vector<YamlDocument> itemsOf(const YamlDocument& list) {
    std::vector<YamlDocument> out;
    const auto& items = base::arrayAt(list.value, "/items");
    for (size_t i = 0; i < items.size(); ++i) {
        std::string path = "items[" + std::to_string(i) + "]";
        YamlDocument item{.value = items[i], .line = list.lineOf(path), .lines = {}};
        for (auto at = list.lines.lower_bound(path + ".");
             at != list.lines.end() && at->first.starts_with(path + "."); ++at) {
            item.lines[at->first.substr(path.size() + 1)] = at->second;
        }
        int end =
            i + 1 == items.size() ? INT_MAX : list.lineOf("items[" + std::to_string(i + 1) + "]");
        item.doubts.insert(list.doubts.lower_bound(item.line), list.doubts.lower_bound(end));
        out.push_back(std::move(item));
    }
    return out;
}

void addOne(Manifests& manifests, const std::string& name, const YamlDocument& document,
            const std::string& namespace_) {
    auto origin = [&](int line) { return name + ":" + std::to_string(line); };
    if (!document.value.is_object()) {
        manifests.errors.push_back(origin(document.line) +
                                   ": not a Kubernetes object: it has to be a map with apiVersion "
                                   "and kind");
        return;
    }
    if (kindOf(document.value).ends_with("List") && document.value.contains("items")) {
        for (const auto& item : itemsOf(document)) {
            addOne(manifests, name, item, namespace_);
        }
        return;
    }
    if (!isOfKind(document.value, manifests.kind)) {
        manifests.others.push_back(document.value);
        manifests.skipped.push_back(
            origin(document.line) + ": " +
            (kindOf(document.value).empty() ? "no kind" : kindOf(document.value)));
        return;
    }
    for (const auto& [line, what] : document.doubts) {
        manifests.errors.push_back(origin(line) + ": " + what);
    }
    if (!document.doubts.empty()) {
        return;
    }
    if (manifests.kind != api::kKind) {
        manifests.objects.push_back(document.value);
        return;
    }
    Manifest manifest{.origin = origin(document.line), .object = document.value, .app = {}};
    auto& metadata = manifest.object["metadata"];
    if (!namespace_.empty() && metadata.is_object() && !metadata.contains("namespace")) {
        metadata["namespace"] = namespace_;
    }
    api::Problem problem;
    auto app = api::parseScalableApp(manifest.object, problem);
    if (!app) {
        for (const auto& error : problem.all) {
            manifests.errors.push_back(origin(document.lineOf(error.path)) + ": " + error.line);
        }
        return;
    }
    manifest.app = *app;
    manifests.apps.push_back(std::move(manifest));
}

}  // namespace

void addManifests(Manifests& manifests, const std::string& name, const std::string& text,
                  const std::string& namespace_) {
    auto documents = parseYaml(text);
    if (!documents) {
        manifests.errors.push_back(name + ": " + documents.error().message);
        return;
    }
    for (const auto& document : *documents) {
        addOne(manifests, name, document, namespace_);
    }
}

Manifests readEveryDocument(const std::vector<std::string>& files, const std::string& namespace_,
                            const std::string& kind) {
    Manifests manifests;
    manifests.kind = kind;
    for (const auto& given : files) {
        auto all = filesOf(given);
        if (all.empty()) {
            manifests.unreadable = "the folder " + given + " has no .yaml, .yml or .json file";
            return manifests;
        }
        for (const auto& file : all) {
            auto text = read(file);
            if (!text) {
                manifests.unreadable = text.error().message;
                return manifests;
            }
            addManifests(manifests, text->name, text->content, namespace_);
        }
    }
    return manifests;
}

Manifests readManifests(const std::vector<std::string>& files, const std::string& namespace_,
                        const std::string& kind) {
    auto manifests = readEveryDocument(files, namespace_, kind);
    // The caller's error says that nothing was read, in one line.
    if (manifests.unreadable || (manifests.apps.empty() && manifests.objects.empty())) {
        return manifests;
    }
    for (const auto& skipped : manifests.skipped) {
        complain(base::oneLine(skipped) + " is ignored: this command reads only the kind " + kind +
                 " of scalableapp.dev");
    }
    return manifests;
}

}  // namespace cli
