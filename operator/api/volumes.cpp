#include "api/volumes.h"

#include <algorithm>
#include <set>

#include "api/names.h"
#include "base/quantity.h"

namespace api {
namespace {

constexpr TextBounds kName{1, 253};
constexpr size_t kLongestPath = 1024;

constexpr const char* kPathRule = "`mountPath` must begin with '/' and may not have a ':'";
constexpr const char* kPathCel = "self.matches('^/[^:]*$')";
constexpr const char* kTwiceRule =
    "`mountPath` must be unique: choose another directory, or use `subPath`";

bool isMountPath(const std::string& path) {
    return path.starts_with('/') && path.find(':') == std::string::npos;
}

bool isPlainSize(const std::string& text) {
    auto quantity = base::Quantity::parse(text);
    return quantity && quantity->form() != base::Quantity::Form::Exponent &&
           text.find_first_of(".-+mun") == std::string::npos;
}

bool haveDifferentPaths(const std::vector<Volume>& volumes) {
    std::set<std::string> seen;
    return std::all_of(volumes.begin(), volumes.end(), [&](const Volume& volume) {
        const auto& path = volume.mount.mountPath;
        return path.empty() || seen.insert(path).second;
    });
}

// Where the container sees it, beside the path itself.
void readPlace(Fields& item, VolumeMount& out) {
    item.text("subPath", out.subPath, {0, kLongestPath},
              "File or directory within the volume to mount instead of its root.");
    item.boolean("readOnly", out.readOnly, "If true, the volume is mounted read-only.");
}

void readEmptyDir(Fields& item, std::optional<EmptyDir>& out) {
    item.alwaysWritten().object(
        "emptyDir", out, "An empty directory that shares the pod's lifetime.",
        [&](Fields& from, EmptyDir& folder) {
            std::string medium = folder.inMemory ? "Memory" : "";
            from.oneOf("medium", medium, {"Memory"},
                       "Storage medium. `Memory` counts against the pod's memory limit. "
                       "Defaults to the node's disk.");
            folder.inMemory = medium == "Memory";
            from.text("sizeLimit", folder.sizeLimit, {1, 32},
                      "Maximum size, such as 64Mi. A pod that exceeds it is evicted.");
            from.rule(folder.sizeLimit.empty() || isPlainSize(folder.sizeLimit),
                      "`sizeLimit` must be a size, for example 64Mi",
                      {"self.matches('^[0-9]+([kMGTPE]|[KMGTPE]i)?$')", "sizeLimit"});
        });
}

}  // namespace

void readReference(Fields& from, const char* field, const char* key, const std::string& about,
                   const std::string& kind, std::string& out) {
    from.object(field, about, [&](Fields& reference) {
        reference.naming(kind == "Secret" ? Names::Secret : Names::Nothing)
            .requiredText(key, out, kName, "name it", "Name of the " + kind + ".");
    });
}

void readVolumes(Fields& pod, std::vector<Volume>& out) {
    pod.list(
        "volumes", out, {.most = 32, .key = "name"},
        "Volumes of the pods, each with its source and its mount path in the application's "
        "container.",
        [&](Fields& item, Volume& volume) {
            item.requiredText("name", volume.mount.name, {1, 63}, "name the volume",
                              "Name of the volume.");
            item.rule(isLabel(volume.mount.name) && !volume.mount.name.starts_with("binding-"),
                      "`name` of a volume must consist of lower-case letters, digits or '-', begin "
                      "and end with a letter or digit, and may not begin with `binding-`",
                      {"self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$') && "
                       "!self.startsWith('binding-')",
                       "name"});
            item.text("mountPath", volume.mount.mountPath, {1, kLongestPath},
                      "Mount path in the application's container. If unset, only init containers "
                      "and sidecars can mount the volume.");
            item.rule(volume.mount.mountPath.empty() || isMountPath(volume.mount.mountPath),
                      kPathRule, {kPathCel, "mountPath"});
            readPlace(item, volume.mount);
            readReference(item, "configMap", "name", "Mounts the keys of a ConfigMap as files.",
                          "ConfigMap", volume.configMap);
            readReference(item, "secret", "secretName", "Mounts the keys of a Secret as files.",
                          "Secret", volume.secret);
            readReference(item, "persistentVolumeClaim", "claimName",
                          "An existing PVC. Pods on different nodes can share it "
                          "only if its access mode allows that.",
                          "PersistentVolumeClaim", volume.claim);
            readEmptyDir(item, volume.emptyDir);
            int kinds = (volume.configMap.empty() ? 0 : 1) + (volume.secret.empty() ? 0 : 1) +
                        (volume.claim.empty() ? 0 : 1) + (volume.emptyDir ? 1 : 0);
            item.rule(kinds == 1,
                      "a volume must have exactly one of `configMap`, `secret`, `emptyDir` and "
                      "`persistentVolumeClaim`",
                      {"(has(self.configMap) ? 1 : 0) + (has(self.secret) ? 1 : 0) + "
                       "(has(self.emptyDir) ? 1 : 0) + (has(self.persistentVolumeClaim) ? 1 : 0) "
                       "== 1"});
        });
    pod.rule(haveDifferentPaths(out), kTwiceRule,
             {"!has(self.volumes) || self.volumes.all(one, !has(one.mountPath) || "
              "self.volumes.exists_one(other, has(other.mountPath) && other.mountPath == "
              "one.mountPath))"});
}

void readVolumeMounts(Fields& container, std::vector<VolumeMount>& out) {
    container.list(
        "volumeMounts", out, {.most = 16, .key = "mountPath"},
        "Entries of `volumes` to mount in the container.", [&](Fields& item, VolumeMount& mount) {
            item.requiredText("name", mount.name, {1, 63}, "name one of `volumes`",
                              "Name of the volume.");
            item.requiredText("mountPath", mount.mountPath, {1, kLongestPath},
                              "say where the container sees it", "Mount path in the container.");
            item.rule(isMountPath(mount.mountPath), kPathRule, {kPathCel, "mountPath"});
            readPlace(item, mount);
        });
}

}  // namespace api
