#include "plan/pod/shared_claims.h"

#include <map>
#include <string>
#include <vector>

#include "base/json.h"

namespace plan {
namespace {

using base::Json;

void redirectMounts(Json& spec, const std::string& from, const std::string& to, bool readOnly) {
    for (const std::string list : {"initContainers", "containers"}) {
        for (size_t i = 0; i < base::arrayAt(spec, "/" + list).size(); ++i) {
            auto& container = spec[list][i];
            for (size_t j = 0; j < base::arrayAt(container, "/volumeMounts").size(); ++j) {
                auto& mount = container["volumeMounts"][j];
                if (base::viewAt(mount, "/name") == from) {
                    mount["name"] = to;
                    mount.update(readOnly ? Json{{"readOnly", true}} : Json::object());
                }
            }
        }
    }
}

}  // namespace

void joinVolumesOfOneClaim(Json& podTemplate) {
    auto& spec = podTemplate["spec"];
    const auto volumes = base::arrayAt(spec, "/volumes");
    std::map<std::string, std::vector<std::string>> namesByClaim;
    for (const auto& volume : volumes) {
        if (const auto claim = base::stringAt(volume, "/persistentVolumeClaim/claimName")) {
            namesByClaim[*claim].push_back(base::textAt(volume, "/name"));
        }
    }
    if (namesByClaim.empty()) {
        return;
    }
    spec["volumes"] = Json::array();
    for (auto volume : volumes) {
        const auto name = base::textAt(volume, "/name");
        const auto& names = namesByClaim[base::textAt(volume, "/persistentVolumeClaim/claimName")];
        if (names.size() > 1) {
            // `readOnly` moves from the volume to its mounts, because the PVC's other mounts may
            // need to write.
            redirectMounts(spec, name, names.front(),
                           base::boolAt(volume, "/persistentVolumeClaim/readOnly") == true);
            volume["persistentVolumeClaim"].erase("readOnly");
        }
        if (names.size() <= 1 || name == names.front()) {
            spec["volumes"].push_back(std::move(volume));
        }
    }
}

}  // namespace plan
