// What applying a ScalableApp would do to a cluster, told for people: which objects, which fields,
// and what that means for running pods.
//
//   cli::Change change = cli::changeOf(intent, &live, cli::Action::Change);
//   change.effect;    // "restarts 3 pods"
//
// Thread safety: plain values, pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/json.h"

namespace cli {

// Apply: a document of the file that was not compared. Unknown: the user may not read the object.
enum class Action { Make, Change, Keep, Remove, Refuse, Apply, Unknown };

struct FieldChange {
    std::string path;  // "spec.template.spec.containers[web].image"
    std::string from;  // compact JSON; empty: not there
    std::string to;
    // The same with the values that may be secret. Only `revealValues` gets them into any output.
    std::string plainFrom = {};
    std::string plainTo = {};
};

struct Change {
    Action action = Action::Keep;
    std::string kind;
    std::string name;
    std::vector<FieldChange> fields;
    std::string effect;  // empty: none worth a word
    bool later = false;  // after a migration, or when what takes over serves
};

// The number of pods that the spec fixes is no part of an object's intent: it is added here.
void addCount(Change& change, const base::Json& live, int64_t wanted);

// With `web.rollout: Recreate`, web pods and workers are not replaced a few at a time.
void describeAsRecreated(Change& change, const base::Json& live);

// Fields of `intent` that `live` has otherwise; what only `live` has belongs to others.
std::vector<FieldChange> fieldChanges(const base::Json& intent, const base::Json& live);

// `live` is null for Make and given otherwise.
Change changeOf(const base::Json& object, const base::Json* live, Action action);

// The whole application, and why.
Change refusalOf(const std::string& app, const std::string& why);

void revealValues(std::vector<Change>& changes);

std::string text(const std::string& app, const std::vector<Change>& changes);
base::Json json(const std::string& app, const std::vector<Change>& changes);

}  // namespace cli
