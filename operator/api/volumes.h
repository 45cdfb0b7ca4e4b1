// The volumes of the application's own pods. In the spec, each volume also has its mount path.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "api/fields.h"

namespace api {

struct VolumeMount {
    std::string name;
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
    VolumeMount mount;  // the mount in the application's main container
    std::string configMap;
    std::string secret;
    std::string claim;
    std::optional<EmptyDir> emptyDir;
    bool operator==(const Volume&) const = default;
};

// Declares a reference such as `secret: {name: x}`. `field` is the outer field, `key` is the inner
// one, and `kind` is the kind of the referenced object.
void readReference(Fields& from, const char* field, const char* key, const std::string& about,
                   const std::string& kind, std::string& out);
void readVolumes(Fields& pod, std::vector<Volume>& out);
void readVolumeMounts(Fields& container, std::vector<VolumeMount>& out);

}  // namespace api
