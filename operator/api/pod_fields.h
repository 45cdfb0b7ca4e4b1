// The fields that all tiers of pods share: variables, resources, storage and `overrides`.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "api/fields.h"

namespace api {

struct NameValue {
    std::string name;
    std::string value;
    bool operator==(const NameValue&) const = default;
};

// Quantities by resource name, as written: {"cpu": "100m"}.
using Quantities = std::map<std::string, std::string>;

struct Resources {
    Quantities requests;
    Quantities limits;
    bool operator==(const Resources&) const = default;
};

struct KeyReference {
    std::string name;
    std::string key;
    bool operator==(const KeyReference&) const = default;
};

// An environment variable. Exactly one of the members after `name` is set.
struct EnvVar {
    std::string name;
    std::optional<std::string> value;
    std::optional<KeyReference> secretKeyRef;
    std::optional<KeyReference> configMapKeyRef;
    std::string fieldRef;          // a field of the pod, such as "metadata.name"
    std::string resourceFieldRef;  // a container resource, such as "limits.memory"
    bool operator==(const EnvVar&) const = default;
};

// The persistent volume of each pod in a tier that holds data.
struct Storage {
    int64_t sizeGiB = 0;
    std::string storageClassName = {};  // empty: the cluster's default
    bool operator==(const Storage&) const = default;
};

struct Toleration {
    std::string key;
    std::string operator_ = "Equal";
    std::string value;
    std::string effect;  // empty: all effects
    std::optional<int64_t> tolerationSeconds;
    bool operator==(const Toleration&) const = default;
};

struct Overrides {
    std::vector<NameValue> labels;
    std::vector<NameValue> annotations;
    std::map<std::string, std::string> nodeSelector;
    std::vector<Toleration> tolerations;
    std::string serviceAccountName;
    std::vector<std::string> imagePullSecrets;
    std::string podTemplatePatch;  // a strategic merge patch of the pod template, as text
    bool operator==(const Overrides&) const = default;
};

// The schema's description of `overrides` in workers, the migration and jobs.
inline constexpr const char* kOverridesBesideWeb =
    "Further settings of the pods. `nodeSelector`, `tolerations`, `serviceAccountName` and "
    "`imagePullSecrets` default to those in `web.overrides`.";

// The schema's description of `overrides` in the pooler and backups.
inline constexpr const char* kOverridesBesideDatabase =
    "Further settings of the pods. `nodeSelector`, `tolerations` and `imagePullSecrets` default to "
    "those in `database.overrides`.";

inline constexpr const char* kSizeOnlyGrows =
    "`sizeGiB` may not become smaller: volumes only grow; set at least the size that it had";
inline constexpr const char* kClassIsFixed =
    "`storageClassName` may not change: volumes stay where they are; set the class that it had";

inline constexpr const char* kAboutEnv =
    "Environment variables, as literal values or references to a pod field or to a Secret or "
    "ConfigMap in the same namespace.";
inline constexpr size_t kMostVariables = 128;

void readEnv(Fields& from, std::vector<EnvVar>& out, std::string_view about = kAboutEnv,
             size_t most = kMostVariables);
// Declares the object `storage` with the description `about`. `more` declares extra fields in it.
void readStorage(Fields& tier, Storage& out, std::string_view about,
                 const std::function<void(Fields&)>& more = {});
// Like readStorage(), but declares only the inner fields, without the rules that restrict changes.
void readStorageFields(Fields& from, Storage& out);
void readTolerations(Fields& overrides, std::vector<Toleration>& out);
void readResources(Fields& tier, Resources& out, std::string_view about);
void readOverrides(Fields& tier, Overrides& out, std::string_view about);
// Declares a field of annotations for a generated object. It refuses the operator's key prefix.
void readAnnotations(Fields& from, std::vector<NameValue>& out, std::string_view about);
void readLabels(Fields& from, std::vector<NameValue>& out, std::string_view about);
void readPullSecrets(Fields& from, std::vector<std::string>& out, std::string_view about);

}  // namespace api
