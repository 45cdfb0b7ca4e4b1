#include "api/containers.h"

#include <algorithm>
#include <set>

#include "api/names.h"

namespace api {
namespace {

void readContainer(Fields& item, Container& out, ContainerBounds bounds) {
    item.requiredText("name", out.name, {1, 63}, "name the container", "Name of the container.");
    item.rule(isLabel(out.name) && out.name != "web" && out.name != "worker" && out.name != "task",
              "`name` of a container must consist of lower-case letters, digits or '-', and may "
              "not be `web`, `worker` or `task`: those are the application itself",
              {"self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$') && !(self in ['web', 'worker', "
               "'task'])",
               "name"});
    item.text("image", out.image, {1, 512},
              "Container image. If unset, the container uses the application's image, environment "
              "and volumes.");
    item.texts("command", out.command, 64, 4096, "Overrides the image's entrypoint.");
    item.texts("args", out.args, 64, 4096, "Arguments to `command`, or to the image's entrypoint.");
    readEnv(item, out.env, kAboutEnv, bounds.variables);
    readEnvFrom(item, out.envFrom);
    readVolumeMounts(item, out.volumeMounts);
    readResources(item, out.resources, "Resource requests and limits of the container.");
    item.integer("runAsUser", out.runAsUser, 1, 2147483647,
                 "User ID of the container, for an image that would otherwise run as root.");
}

void readContainers(Fields& pod, const char* name, std::string_view about,
                    std::vector<Container>& out, ContainerBounds bounds) {
    pod[kProgram].list(name, out, {.most = bounds.containers, .key = "name"}, about,
                       [&](Fields& item, Container& one) { readContainer(item, one, bounds); });
}

bool differentNames(const PodParts& parts) {
    return std::none_of(
        parts.initContainers.begin(), parts.initContainers.end(), [&](const Container& one) {
            return std::any_of(parts.sidecars.begin(), parts.sidecars.end(),
                               [&](const Container& other) { return other.name == one.name; });
        });
}

bool mountsWhatThereIs(const std::vector<Container>& containers,
                       const std::vector<Volume>& volumes) {
    std::set<std::string> names;
    for (const auto& volume : volumes) {
        names.insert(volume.mount.name);
    }
    return std::all_of(containers.begin(), containers.end(), [&](const Container& container) {
        return std::all_of(container.volumeMounts.begin(), container.volumeMounts.end(),
                           [&](const VolumeMount& mount) { return names.contains(mount.name); });
    });
}

constexpr const char* kUnknownVolume =
    "`name` of each of `volumeMounts` must be the name of one of `volumes`";

}  // namespace

void readEnvFrom(Fields& container, std::vector<EnvSource>& out) {
    container.list(
        "envFrom", out, {.most = 16},
        "Secrets and ConfigMaps whose keys become environment variables. A variable of the same "
        "name in `env` takes precedence.",
        [&](Fields& item, EnvSource& source) {
            const auto readPrefix = [&] {
                item.text("prefix", source.prefix, {0, 64}, "Prefix added to each variable name.");
            };
            // The prefix comes first in stored records, and last in the schema.
            if (item.writes()) {
                readPrefix();
            }
            readReference(item, "secretRef", "name", "A Secret in the same namespace.", "Secret",
                          source.secret);
            readReference(item, "configMapRef", "name", "A ConfigMap in the same namespace.",
                          "ConfigMap", source.configMap);
            if (!item.writes()) {
                readPrefix();
            }
            item.rule(source.secret.empty() != source.configMap.empty(),
                      "an item of `envFrom` must have exactly one of `secretRef` and "
                      "`configMapRef`",
                      {"has(self.secretRef) != has(self.configMapRef)"});
        });
}

void readFurtherContainers(Fields& pod, PodParts& out, ContainerBounds bounds) {
    readContainers(pod, "initContainers",
                   "Containers that run to completion, in order, before the application starts in "
                   "each pod. Use `migration` for a task that must run once for all pods.",
                   out.initContainers, bounds);
    readContainers(pod, "sidecars",
                   "Containers that run alongside the application. They start before it and before "
                   "`initContainers`, and stop after it.",
                   out.sidecars, bounds);
    pod.rule(differentNames(out),
             "names of `initContainers` and `sidecars` must be unique: rename one of them",
             {"!has(self.initContainers) || !has(self.sidecars) || self.initContainers.all(one, "
              "!self.sidecars.exists(other, other.name == one.name))"});
    pod.rule(mountsWhatThereIs(out.initContainers, out.volumes), kUnknownVolume,
             {"!has(self.initContainers) || self.initContainers.all(one, !has(one.volumeMounts) || "
              "one.volumeMounts.all(mount, has(self.volumes) && self.volumes.exists(volume, "
              "volume.name == mount.name)))"});
    pod.rule(mountsWhatThereIs(out.sidecars, out.volumes), kUnknownVolume,
             {"!has(self.sidecars) || self.sidecars.all(one, !has(one.volumeMounts) || "
              "one.volumeMounts.all(mount, has(self.volumes) && self.volumes.exists(volume, "
              "volume.name == mount.name)))"});
}

void readPorts(Fields& web, std::vector<Port>& out) {
    web.list("ports", out, {.most = 8, .key = "name"},
             "Additional container ports, such as for metrics or gRPC. The Service `<name>-ports` "
             "exposes them inside the cluster only, bypassing any tier in front of the web tier.",
             [&](Fields& item, Port& port) {
                 item.requiredText("name", port.name, {1, 15},
                                   "name the port, for example `metrics`", "Name of the port.");
                 bool letter = !port.name.empty() && port.name.front() >= 'a';
                 item.rule(
                     isLabel(port.name) && letter && port.name != "http",
                     "`name` of a port must consist of lower-case letters, digits or '-', "
                     "begin with a letter, and may not be `http`: that is `port`",
                     {"self.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$') && self != 'http'", "name"});
                 item.require("port", "say which port it is");
                 item.integer("port", port.port, 1, 65535, "Port number.");
             });
    std::set<int64_t> numbers;
    web.rule(std::all_of(out.begin(), out.end(),
                         [&](const Port& one) { return numbers.insert(one.port).second; }),
             "`ports[].port` must be unique: remove one of them",
             {"!has(self.ports) || self.ports.all(one, self.ports.exists_one(other, other.port == "
              "one.port))"});
}

}  // namespace api
