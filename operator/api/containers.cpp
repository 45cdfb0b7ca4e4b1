#include "api/containers.h"

#include <algorithm>
#include <set>

#include "api/container_bounds.h"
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
    item.text(
        "image", out.image, {1, 512},
        "The container image. The application's when not given, and then with its environment "
        "and volumes.");
    item.texts("command", out.command, 64, 4096, "Replaces the image's entry point.");
    item.texts("args", out.args, 64, 4096,
               "Arguments of the command, or of the image's entry point.");
    readEnv(item, out.env, bounds.variables);
    readEnvFrom(item, out.envFrom);
    readVolumeMounts(item, out.volumeMounts);
    readResources(item, out.resources, "What it asks for and may use.");
    item.integer("runAsUser", out.runAsUser, 1, 2147483647,
                 "The user that it runs as, for an image that would run as root.");
}

void readContainers(Fields& pod, const char* name, std::string_view about,
                    std::vector<Container>& out, ContainerBounds bounds) {
    pod.list(name, {.most = bounds.containers, .key = "name"}, about,
             [&](Fields& item) { readContainer(item, out.emplace_back(), bounds); });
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
        "envFrom", {.most = 16},
        "Secrets and ConfigMaps of which every key becomes an environment variable. One that `env` "
        "has too is that of `env`.",
        [&](Fields& item) {
            EnvSource source;
            source.secret = readReference(item, "secretRef", "name",
                                          "A Secret of the same namespace.", "Secret");
            source.configMap = readReference(item, "configMapRef", "name",
                                             "A ConfigMap of the same namespace.", "ConfigMap");
            item.text("prefix", source.prefix, {0, 64}, "Put before the name of each variable.");
            item.rule(source.secret.empty() != source.configMap.empty(),
                      "an item of `envFrom` must have exactly one of `secretRef` and "
                      "`configMapRef`",
                      {"has(self.secretRef) != has(self.configMapRef)"});
            out.push_back(std::move(source));
        });
}

void readFurtherContainers(Fields& pod, PodParts& out) {
    readFurtherContainers(pod, out, {});
}

void readFurtherContainers(Fields& pod, PodParts& out, ContainerBounds bounds) {
    readContainers(pod, "initContainers",
                   "Containers that run to their end, one after the other, before the application "
                   "starts in this pod. What is to run once for all pods belongs into `migration`.",
                   out.initContainers, bounds);
    readContainers(pod, "sidecars",
                   "Containers that run beside the application. They start before it and before "
                   "`initContainers`, and end after it.",
                   out.sidecars, bounds);
    pod.rule(differentNames(out),
             "`name` of each of `initContainers` and `sidecars` must be another one: rename one of "
             "them",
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
    web.list(
        "ports", {.most = 8, .key = "name"},
        "Further ports that containers of the pods listen on, for metrics or gRPC. The Service "
        "`<name>-ports` leads to them, whatever stands before the web tier, and from inside "
        "the cluster only.",
        [&](Fields& item) {
            Port port;
            item.requiredText("name", port.name, {1, 15}, "name the port, for example `metrics`",
                              "Name of the port.");
            bool letter = !port.name.empty() && port.name.front() >= 'a';
            item.rule(isLabel(port.name) && letter && port.name != "http",
                      "`name` of a port must consist of lower-case letters, digits or '-', "
                      "begin with a letter, and may not be `http`: that is `port`",
                      {"self.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$') && self != 'http'", "name"});
            item.require("port", "say which port it is");
            item.integer("port", port.port, 1, 65535, "The port.");
            out.push_back(std::move(port));
        });
    std::set<int64_t> numbers;
    web.rule(std::all_of(out.begin(), out.end(),
                         [&](const Port& one) { return numbers.insert(one.port).second; }),
             "`port` of each of `ports` must be another one: remove one of them",
             {"!has(self.ports) || self.ports.all(one, self.ports.exists_one(other, other.port == "
              "one.port))"});
}

}  // namespace api
