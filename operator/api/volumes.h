// The volumes of the application's own pods. One item of the spec has both a source and a mount path.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "api/fields.h"

namespace api {

struct VolumeMount {
    std::string name;       // the volume's name
    std::string mountPath;  // empty: only other containers mount the volume
    std::string subPath;
    bool readOnly = false;
    bool operator==(const VolumeMount&) const = default;
};

struct EmptyDir {
    bool inMemory = false;
    std::string sizeLimit;  // a quantity; empty: no limit
    bool operator==(const EmptyDir&) const = default;
};

// A volume with its mount. Exactly one of the four sources is set.
struct Volume {
    VolumeMount mount;  // into the application's own container
    std::string configMap;
    std::string secret;
    std::string claim;
    std::optional<EmptyDir> emptyDir;
    bool operator==(const Volume&) const = default;
};

// Declares an object `field` whose member `key` names another object of that `kind` in the namespace.
void readReference(Fields& from, const char* field, const char* key, const std::string& about,
                   const std::string& kind, std::string& out);
void readVolumes(Fields& pod, std::vector<Volume>& out);
void readVolumeMounts(Fields& container, std::vector<VolumeMount>& out);

}  // namespace api
