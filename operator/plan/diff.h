// Compares an observed object with its intent, which is the object as the operator has planned it.
// The operator writes an object only if the two differ.
//
// Only the fields in the intent count. Other fields belong to autoscalers, defaults or users. A
// field that was removed from the intent is still detected, because every intent carries its own
// hash as an annotation, and that hash then differs.
#pragma once

#include <string>
#include <vector>

#include "base/json.h"

namespace plan {

inline constexpr const char* kHashAnnotation = "scalableapp.dev/intent-hash";

bool differs(const base::Json& intent, const base::Json& observed);

// Returns the Ingress `intent` plus the observed paths that lead to other Services. An apply
// replaces all rules of an Ingress, and would otherwise remove paths that others have added, such
// as the one for cert-manager's challenge.
base::Json withPathsOfOthers(base::Json intent, const base::Json& observed);

struct Difference {
    std::string pointer;  // the field's JSON pointer in the observed object
    base::Json wanted;
    base::Json seen;  // null if the field is missing
    bool operator==(const Difference&) const = default;
};

// Returns the deepest fields in which the observed object differs from the intent.
std::vector<Difference> differences(const base::Json& intent, const base::Json& observed);

// Returns a hash of the intent without kHashAnnotation. The order of fields does not affect it.
std::string intentHash(const base::Json& intent);

}  // namespace plan
