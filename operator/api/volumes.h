// The volumes of the pods that run the application's own programs, each in one line of the spec:
// what it is, and where the program sees it.
//
//   api::readVolumes(web, out.volumes);
//   api::readVolumeMounts(sidecar, out.volumeMounts);   // further containers name them
//
// Thread safety: plain values, pure functions.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "api/fields.h"

namespace api {

struct VolumeMount {
    std::string name;       // of the volume
    std::string mountPath;  // empty: only other containers have it
    std::string subPath;
    bool readOnly = false;
    bool operator==(const VolumeMount&) const = default;
};

struct EmptyDir {
    bool inMemory = false;
    std::string sizeLimit;  // a quantity; empty: none
    bool operator==(const EmptyDir&) const = default;
};

// Exactly one of the four is set.
struct Volume {
    VolumeMount mount;  // into the application's own container
    std::string configMap;
    std::string secret;
    std::string claim;
    std::optional<EmptyDir> emptyDir;
    bool operator==(const Volume&) const = default;
};

// An object that names another one of the namespace by its field `key`; empty: it is not there.
void readReference(Fields& from, const char* field, const char* key, const std::string& about,
                   const std::string& kind, std::string& out);
void readVolumes(Fields& pod, std::vector<Volume>& out);
void readVolumeMounts(Fields& container, std::vector<VolumeMount>& out);

}  // namespace api
