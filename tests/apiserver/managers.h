// Field ownership (metadata.managedFields) and how writes change it, by the rules of "Server-Side
// Apply" in the Kubernetes documentation.
#pragma once

#include <string>
#include <vector>

#include "apiserver/field_set.h"
#include "base/json.h"

namespace test {

struct Author {
    std::string manager{};
    std::string apiVersion{};
    std::string subresource{};
};

struct Manager {
    std::string name;
    std::string operation;  // Apply or Update
    std::string apiVersion;
    std::string subresource;
    std::string time;
    FieldSet fields;
};
using Managers = std::vector<Manager>;

Managers managersOf(const base::Json& object);
void setManagers(base::Json& object, const Managers& managers);

// Makes `author` the only owner of the fields that its update changed.
void noteUpdate(Managers& managers, const Author& author, const Comparison& changes,
                const std::string& time);

struct Conflict {
    std::string manager;
    std::string field;
};
struct AppliedIntent {
    base::Json object;
    Managers managers;
    std::vector<Conflict> conflicts;  // Always empty for a forced apply.
};
struct ApplyRules {
    bool force = false;
    bool keepsAbandoned = false;  // True plants the defect ApplyKeepsAbandoned.
    bool mergesLists = true;      // False plants the defect ListsReplacedWhole.
};
// `intent` must have no status for the main resource, and only the status for the subresource.
AppliedIntent applyIntent(const base::Json& live, const base::Json& intent, const Author& author,
                          const ApplyRules& rules, const std::string& time);

// Returns the object without its identity and server-written fields, which no manager owns.
base::Json ownable(base::Json object);

}  // namespace test
