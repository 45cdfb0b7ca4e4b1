// The in-memory API server's knowledge of kinds: how lists merge, which values are atomic, and
// which fields have defaults.
//
// A path joins the field names from the top and omits list items: "spec.template.spec.containers".
// At an unlisted path an object is a map and a list is atomic, as in a CRD without merge hints.
#pragma once

#include <string>
#include <vector>

#include "base/json.h"

namespace test {

struct Shape {
    enum class Kind { Granular, Atomic, KeyedList, Set };
    Kind kind = Kind::Granular;
    std::vector<std::string> keys{};
};

// The shape of a list or object at that path.
Shape shapeAt(const std::string& path, const base::Json& value);
// Returns the `k:{...}` step of a list item. A missing key gets its default (TCP for protocol).
std::string keyStep(const std::vector<std::string>& keys, const base::Json& item);

// Fills in the defaults that the API server or a built-in controller would set.
void fillIn(const std::string& kind, base::Json& object);
// Whether objects of the kind have a metadata.generation.
bool hasGeneration(const std::string& kind);
// Whether the API version belongs to a CRD and not to Kubernetes itself.
bool isCustom(const std::string& apiVersion);
// Returns the kind for a plural ("Pod" for "pods"), or an empty string if it is unknown.
std::string kindOf(const std::string& plural);

}  // namespace test
