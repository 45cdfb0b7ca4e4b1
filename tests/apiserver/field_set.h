// The set of fields that a manager owns, as a tree in the FieldsV1 format of managedFields.
//
// Each step of a path is a field (`f:name`), an item of a keyed list (`k:{"name":"web"}`) or an
// item of a set (`v:"x"`).
#pragma once

#include <map>
#include <string>

#include "base/json.h"

namespace test {

class FieldSet {
  public:
    bool member = false;  // The element itself is in the set, not only its children.
    std::map<std::string, FieldSet> children;

    static FieldSet parse(const base::Json& fieldsV1);
    base::Json json() const;

    bool empty() const { return !member && children.empty(); }
    void add(const FieldSet& other);
    FieldSet minus(const FieldSet& other) const;
    FieldSet common(const FieldSet& other) const;
    const FieldSet* child(const std::string& step) const;
    // Returns the path of every member, such as ".spec.replicas", for use in messages.
    std::vector<std::string> paths(const std::string& prefix = "") const;
    bool operator==(const FieldSet&) const = default;
};

// The difference between two versions of an object.
struct Comparison {
    FieldSet changed;  // added or modified
    FieldSet removed;
};

// Returns the fields that a server-side apply of `object` would own.
FieldSet fieldsOf(const base::Json& object);
Comparison compare(const base::Json& before, const base::Json& after);
// Merges `intent` into `live`. Maps and keyed lists are merged, and other values are replaced.
void mergeIntent(base::Json& live, const base::Json& intent);
// Removes from `object` the fields that are in `last` but not in `keep`.
void prune(base::Json& object, const FieldSet& last, const FieldSet& keep);

// Compares two values, ignoring the order of fields.
bool sameContent(const base::Json& a, const base::Json& b);

}  // namespace test
