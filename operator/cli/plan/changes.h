// Describes what applying a ScalableApp would do: which objects and fields change, and how that
// affects running pods.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/json.h"

namespace cli {

// What happens to an object. Apply is for a document of the file that was not compared, and Unknown
// for an object that the user may not read.
enum class Action { Make, Change, Keep, Remove, Refuse, Apply, Unknown };

struct FieldChange {
    std::string path;  // for example "spec.template.spec.containers[web].image"
    std::string from;  // the old value as compact JSON; empty if the field is absent
    std::string to;
    // `from` and `to` without masked secrets. Only revealValues() puts these into any output.
    std::string plainFrom = {};
    std::string plainTo = {};
};

struct Change {
    Action action = Action::Keep;
    std::string kind;
    std::string name;
    std::vector<FieldChange> fields;
    std::string effect;  // for example "restarts 3 pods"; empty if there is no notable effect
    bool later = false;  // the change waits for a migration, or until a replacement serves
};

// Adds a change of the replica count to `change`. Planned objects do not contain that count.
void addCount(Change& change, const base::Json& live, int64_t wanted);

// Describes the change for `web.rollout: Recreate`, which replaces all web pods and workers at
// once.
void describeAsRecreated(Change& change, const base::Json& live);

// Returns the fields of `intent` that differ in `live`. Fields that only `live` has are ignored.
std::vector<FieldChange> fieldChanges(const base::Json& intent, const base::Json& live);

// Describes the action on `object`. `live` is the object in the cluster, or null for Action::Make.
Change changeOf(const base::Json& object, const base::Json* live, Action action);

// Returns a change that reports the refusal of the whole application, with the reason.
Change refusalOf(const std::string& app, const std::string& why);

void revealValues(std::vector<Change>& changes);

std::string text(const std::string& app, const std::vector<Change>& changes);
base::Json json(const std::string& app, const std::vector<Change>& changes);

}  // namespace cli
