#include "plan/pod/pod_parts.h"

#include <algorithm>
#include <utility>

#include "plan/pod/environment.h"
#include "plan/pod/pod_template.h"

namespace plan {
namespace {

using base::Json;

Json mountOf(const api::VolumeMount& mount) {
    Json out{{"name", mount.name}, {"mountPath", mount.mountPath}};
    if (!mount.subPath.empty()) {
        out["subPath"] = mount.subPath;
    }
    if (mount.readOnly) {
        out["readOnly"] = true;
    }
    return out;
}

Json volumeOf(const api::Volume& volume) {
    Json out{{"name", volume.mount.name}};
    if (!volume.configMap.empty()) {
        out["configMap"] = {{"name", volume.configMap}};
    } else if (!volume.secret.empty()) {
        out["secret"] = {{"secretName", volume.secret}};
    } else if (!volume.claim.empty()) {
        out["persistentVolumeClaim"] = {{"claimName", volume.claim}};
    } else {
        out["emptyDir"] = Json::object();
        if (volume.emptyDir && volume.emptyDir->inMemory) {
            out["emptyDir"]["medium"] = "Memory";
        }
        if (volume.emptyDir && !volume.emptyDir->sizeLimit.empty()) {
            out["emptyDir"]["sizeLimit"] = volume.emptyDir->sizeLimit;
        }
    }
    return out;
}

void addAll(Json& container, const char* field, const Json& items) {
    for (const auto& item : items) {
        container[field].push_back(item);
    }
}

// Those of the application that the container has not of its own.
void addOthers(Json& container, const char* field, const char* key, const Json& application) {
    const auto given = container.value(field, Json::array());
    for (const auto& item : application.value(field, Json::array())) {
        bool own = std::any_of(given.begin(), given.end(),
                               [&](const Json& one) { return one.at(key) == item.at(key); });
        if (!own) {
            container[field].push_back(item);
        }
    }
}

Json containerOf(const api::Container& container, const Json& application) {
    Json out{{"name", container.name},
             {"image", container.image},
             {"securityContext", restrictedContainer()}};
    for (const auto& [field, words] :
         {std::pair{"command", &container.command}, std::pair{"args", &container.args}}) {
        if (!words->empty()) {
            out[field] = *words;
        }
    }
    if (container.runAsUser) {
        out["securityContext"]["runAsUser"] = *container.runAsUser;
    }
    if (auto resources = resourcesJson(container.resources); !resources.empty()) {
        out["resources"] = std::move(resources);
    }
    addAll(out, "env", environmentOf(container.env));
    if (container.image.empty()) {
        out["image"] = application.at("image");
        addOthers(out, "env", "name", application);
        // Of two sources with the same key the last one counts.
        addAll(out, "envFrom", application.value("envFrom", Json::array()));
    }
    addAll(out, "envFrom", environmentSourcesOf(container.envFrom));
    for (const auto& mount : container.volumeMounts) {
        out["volumeMounts"].push_back(mountOf(mount));
    }
    if (container.image.empty()) {
        addOthers(out, "volumeMounts", "mountPath", application);
    }
    return out;
}

}  // namespace

Json resourcesJson(const api::Resources& resources) {
    Json out = Json::object();
    if (!resources.requests.empty()) {
        out["requests"] = resources.requests;
    }
    if (!resources.limits.empty()) {
        out["limits"] = resources.limits;
    }
    return out;
}

void addParts(const api::PodParts& parts, Json& podTemplate) {
    auto& spec = podTemplate["spec"];
    auto& application = spec["containers"][0];
    addAll(application, "envFrom", environmentSourcesOf(parts.envFrom));
    for (const auto& volume : parts.volumes) {
        spec["volumes"].push_back(volumeOf(volume));
        if (!volume.mount.mountPath.empty()) {
            application["volumeMounts"].push_back(mountOf(volume.mount));
        }
    }
    for (const auto& sidecar : parts.sidecars) {
        auto container = containerOf(sidecar, application);
        container["restartPolicy"] = "Always";
        spec["initContainers"].push_back(std::move(container));
    }
    for (const auto& container : parts.initContainers) {
        spec["initContainers"].push_back(containerOf(container, application));
    }
}

}  // namespace plan
