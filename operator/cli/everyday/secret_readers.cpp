#include "cli/everyday/secret_readers.h"

#include <algorithm>
#include <set>

namespace cli {
namespace {

using base::Json;

struct KeyUse {
    bool gets = false;
    bool isRequired = false;
    std::set<std::string> otherSources;

    void addReference(const Json& reference) {
        gets = true;
        isRequired = isRequired || !base::boolAt(reference, "/optional").value_or(false);
    }
};

void addUseAsFile(const Json& source, const std::string& key, KeyUse& use) {
    const auto& items = base::arrayAt(source, "/items");
    use.gets = use.gets || items.empty();
    for (const auto& item : items) {
        if (base::viewAt(item, "/key") == key) {
            use.addReference(source);
        }
    }
}

void addUseInVolume(const Json& volume, const std::string& secret, const std::string& key,
                    KeyUse& use) {
    if (base::viewAt(volume, "/secret/secretName") == secret) {
        addUseAsFile(volume.at("secret"), key, use);
    }
    for (const auto& source : base::arrayAt(volume, "/projected/sources")) {
        if (base::viewAt(source, "/secret/name") == secret) {
            addUseAsFile(source.at("secret"), key, use);
        }
    }
}

// Whether `env` redefines the variable using its old value, as in PATH="$(PATH):/app".
bool extendsVariable(const Json& container, const std::string& name) {
    return std::ranges::any_of(base::arrayAt(container, "/env"), [&](const Json& variable) {
        return base::viewAt(variable, "/name") == name &&
               base::viewAt(variable, "/value").contains("$(" + name + ")");
    });
}

void addUseInContainer(const Json& container, const std::string& secret, const std::string& key,
                       const ReadData& read, KeyUse& use) {
    for (const auto& variable : base::arrayAt(container, "/env")) {
        const auto* reference = base::at(variable, "/valueFrom/secretKeyRef");
        if (reference != nullptr && base::viewAt(*reference, "/name") == secret &&
            base::viewAt(*reference, "/key") == key) {
            use.addReference(*reference);
        }
    }
    for (const auto& source : base::arrayAt(container, "/envFrom")) {
        if (base::viewAt(source, "/secretRef/name") != secret) {
            continue;
        }
        const auto name = base::textAt(source, "/prefix") + key;
        const auto winner = variablesOfContainer(container, read)[name];
        if (winner.wholeSecret == secret || extendsVariable(container, name)) {
            use.gets = true;
        } else if (!winner.source.empty()) {
            use.otherSources.insert(winner.source);
        }
    }
}

}  // namespace

KeyReaders readersOfKey(const std::map<std::string, Json>& processes, const std::string& secret,
                        const std::string& key, const ReadData& read) {
    KeyReaders out;
    for (const auto& [process, pod] : processes) {
        KeyUse use;
        for (const auto& volume : base::arrayAt(pod, "/spec/volumes")) {
            addUseInVolume(volume, secret, key, use);
        }
        for (const char* list : {"/spec/initContainers", "/spec/containers"}) {
            for (const auto& container : base::arrayAt(pod, list)) {
                addUseInContainer(container, secret, key, read, use);
            }
        }
        out.any = out.any || use.gets;
        if (use.isRequired) {
            out.requiredBy.push_back(process);
        }
        if (!use.gets) {
            for (const auto& source : use.otherSources) {
                out.otherSources[source].push_back(process);
            }
        }
    }
    return out;
}

}  // namespace cli
