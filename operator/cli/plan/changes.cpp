#include "cli/plan/changes.h"

#include <algorithm>
#include <set>
#include <sstream>

#include "api/common_metadata.h"
#include "base/text.h"
#include "cli/common/shown_value.h"
#include "plan/common/children.h"
#include "plan/diff.h"
#include "plan/pod/pod_resources.h"
#include "plan/web/resize.h"

namespace cli {
namespace {

constexpr size_t kLongest = 60;

std::string shown(const base::Json& value) {
    std::string out = base::dumpJson(value);
    return out.size() <= kLongest ? out : base::cutUtf8(out, kLongest) + "...";
}

// The first line of one text that the other has not: whole files begin alike.
std::string newLines(const base::Json& text, const base::Json& other) {
    std::istringstream others(other.get<std::string>());
    std::set<std::string> known;
    for (std::string line; std::getline(others, line);) {
        known.insert(line);
    }
    std::istringstream lines(text.get<std::string>());
    std::string first;
    size_t count = 0;
    for (std::string line; std::getline(lines, line);) {
        if (!known.contains(line) && ++count == 1) {
            first = shown(line.erase(0, line.find_first_not_of(' ')));
        }
    }
    return count < 2 ? first : first + " and " + std::to_string(count - 1) + " more lines";
}

FieldChange changedValue(const std::string& path, const base::Json& live,
                         const base::Json& intent) {
    auto hasLines = [](const base::Json& value) {
        return value.is_string() && value.get<std::string>().find('\n') != std::string::npos;
    };
    if (hasLines(live) && hasLines(intent)) {
        FieldChange out{path, newLines(live, intent), newLines(intent, live)};
        if (!out.from.empty() || !out.to.empty()) {
            return out;
        }
    }
    return {path, shown(live), shown(intent)};
}

// In "env[TOKEN].value", the name is only in the path.
base::Json hiddenAt(const std::string& path, const base::Json& value) {
    const auto open = path.rfind('[');
    if (value.is_string() && path.ends_with("].value") && !valueToShow(path.substr(open), "")) {
        return kValueNotShown;
    }
    return withoutSecretValues(value);
}

// Null: it is not there.
FieldChange changedField(const std::string& path, const base::Json* live,
                         const base::Json* intent) {
    FieldChange out{.path = path, .from = "", .to = ""};
    if (live != nullptr && intent != nullptr) {
        const auto plain = changedValue(path, *live, *intent);
        out = changedValue(path, hiddenAt(path, *live), hiddenAt(path, *intent));
        out.plainFrom = plain.from;
        out.plainTo = plain.to;
    } else if (live != nullptr) {
        out.from = shown(hiddenAt(path, *live));
        out.plainFrom = shown(*live);
    } else if (intent != nullptr) {
        out.to = shown(hiddenAt(path, *intent));
        out.plainTo = shown(*intent);
    }
    return out;
}

// What tells the entries of a list apart: the merge keys of the kinds that the operator makes, or
// an object's own name (the volume claims of a StatefulSet).
std::string entryKey(const base::Json& entry) {
    if (auto name = base::textAt(entry, "/metadata/name"); !name.empty()) {
        return name;
    }
    for (const char* key : {"name", "uid", "containerPort", "port", "topologyKey", "type", "key"}) {
        auto found = entry.is_object() ? entry.find(key) : entry.end();
        if (entry.is_object() && found != entry.end() && found->is_primitive()) {
            return found->is_string() ? found->get<std::string>() : base::dumpJson(*found);
        }
    }
    return "";
}

const base::Json* entryWith(const base::Json& list, const std::string& key) {
    auto found = std::find_if(list.begin(), list.end(),
                              [&](const base::Json& entry) { return entryKey(entry) == key; });
    return found == list.end() ? nullptr : &*found;
}

void compare(const std::string& path, const base::Json& intent, const base::Json* live,
             std::vector<FieldChange>& out);

void compareMaps(const std::string& path, const base::Json& intent, const base::Json& live,
                 std::vector<FieldChange>& out) {
    for (const auto& [key, value] : intent.items()) {
        auto found = live.find(key);
        compare(path.empty() ? key : path + "." + key, value,
                found == live.end() ? nullptr : &*found, out);
    }
}

void compareLists(const std::string& path, const base::Json& intent, const base::Json& live,
                  std::vector<FieldChange>& out) {
    bool keyed = !intent.empty() && std::none_of(intent.begin(), intent.end(),
                                                 [](const auto& e) { return entryKey(e).empty(); });
    if (!keyed) {
        out.push_back(changedField(path, &live, &intent));
        return;
    }
    for (const auto& entry : intent) {
        auto key = entryKey(entry);
        compare(path + "[" + key + "]", entry, entryWith(live, key), out);
    }
    for (const auto& entry : live) {
        auto key = entryKey(entry);
        if (!key.empty() && entryWith(intent, key) == nullptr) {
            out.push_back(changedField(path + "[" + key + "]", &entry, nullptr));
        }
    }
}

void compare(const std::string& path, const base::Json& intent, const base::Json* live,
             std::vector<FieldChange>& out) {
    if (live == nullptr) {
        // The API server leaves out an empty text.
        if (intent != "") {
            out.push_back(changedField(path, nullptr, &intent));
        }
    } else if (nlohmann::json(intent) == nlohmann::json(*live)) {
        return;
    } else if (intent.is_object() && live->is_object()) {
        compareMaps(path, intent, *live, out);
    } else if (intent.is_array() && live->is_array()) {
        compareLists(path, intent, *live, out);
    } else {
        out.push_back(changedField(path, live, &intent));
    }
}

std::string pods(int64_t count) {
    return std::to_string(count) + (count == 1 ? " pod" : " pods");
}

constexpr const char* kReplicas = "spec.replicas";
constexpr const char* kMarks[] = {plan::kHashAnnotation,
                                  api::kCommonKeysAnnotation,
                                  plan::kDigestAnnotation,
                                  plan::kResizeAnnotation,
                                  "scalableapp.dev/template-hash",
                                  "scalableapp.dev/template-inputs",
                                  "scalableapp.dev/named-image",
                                  "scalableapp.dev/image-input",
                                  "scalableapp.dev/proxy-image-input"};

bool touches(const Change& change, const std::string& path) {
    return std::any_of(change.fields.begin(), change.fields.end(),
                       [&](const FieldChange& field) { return field.path.starts_with(path); });
}

// Which pods requests go to: the public Service's selector names the tier.
std::string movesTo(const Change& change) {
    for (const auto& field : change.fields) {
        if (field.path.starts_with("spec.selector") && field.path.ends_with("/tier")) {
            return field.from.empty()
                       ? "adopts it, and routes requests to tier " + field.to
                       : "moves requests from tier " + field.from + " to tier " + field.to;
        }
    }
    return "";
}

std::string effectOfMaking(const Change& change, const base::Json& object) {
    if (change.kind == "Deployment") {
        auto zone = base::stringAt(object, "/metadata/labels/scalableapp.dev~1zone").value_or("");
        return zone.empty() ? "starts pods" : "starts pods in zone " + zone;
    }
    if (change.kind == "Ingress" || change.kind == "HTTPRoute") {
        return "exposes the application outside the cluster";
    }
    if (change.kind == "Job" && plan::tierOf(object) == "migration") {
        return "runs the migration";
    }
    return "";
}

std::string effectOf(const Change& change, const base::Json& live) {
    if (change.kind == "Service") {
        return change.action == Action::Change ? movesTo(change) : "";
    }
    if (change.action == Action::Remove &&
        (change.kind == "Ingress" || change.kind == "HTTPRoute")) {
        return "stops exposing the application outside the cluster";
    }
    // A template that the operator keeps is the live one, so it is no change.
    if (change.kind == "StatefulSet" && touches(change, "spec.template")) {
        return "restarts " + pods(base::intAt(live, "/status/replicas").value_or(0)) +
               ", one at a time";
    }
    if (change.kind != "Deployment") {
        return "";
    }
    auto running = base::intAt(live, "/status/replicas").value_or(0);
    if (change.action == Action::Remove) {
        return "stops " + pods(running);
    }
    if (touches(change, "spec.template")) {
        const auto tier = plan::tierOf(live);
        return "restarts " + pods(running) + ", a few at a time" +
               (tier == "loadBalancer" ? "; that ends their WebSockets"
                : tier == "pooler"     ? "; that closes their clients' connections"
                                       : "");
    }
    for (const auto& field : change.fields) {
        if (field.path == kReplicas) {
            auto more = std::stoll(field.to) - std::stoll(field.from);
            return more > 0 ? "starts " + pods(more) : "stops " + pods(-more);
        }
    }
    return "";
}

void addRemovedCommonMetadata(const base::Json& intent, const base::Json& live,
                              std::vector<FieldChange>& out) {
    const auto had = api::commonMetadataIn(live.value("metadata", base::Json::object()));
    const auto wanted = intent.value("metadata", base::Json::object());
    for (const auto& [field, entries] :
         {std::pair{"labels", &had.labels}, std::pair{"annotations", &had.annotations}}) {
        for (const auto& entry : *entries) {
            if (!wanted.value(field, base::Json::object()).contains(entry.name)) {
                const base::Json value = entry.value;
                out.push_back(changedField(std::string("metadata.") + field + "." + entry.name,
                                           &value, nullptr));
            }
        }
    }
}

struct ActionWords {
    const char* sign;
    const char* word;
};

ActionWords wordsOf(Action action) {
    switch (action) {
        case Action::Make:
            return {"+", "make"};
        case Action::Change:
            return {"~", "change"};
        case Action::Keep:
            return {"=", "keep"};
        case Action::Remove:
            return {"-", "remove"};
        case Action::Refuse:
            return {"!", "refuse"};
        case Action::Apply:
            return {"*", "apply"};
        case Action::Unknown:
            return {"?", "unknown"};
    }
    return {"?", ""};
}

}  // namespace

void addCount(Change& change, const base::Json& live, int64_t wanted) {
    auto now = base::intAt(live, "/spec/replicas").value_or(0);
    if (now == wanted || (change.action != Action::Keep && change.action != Action::Change)) {
        return;
    }
    change.action = Action::Change;
    change.fields.push_back(
        {.path = kReplicas, .from = std::to_string(now), .to = std::to_string(wanted)});
    change.effect = effectOf(change, live);
}

void describeAsRecreated(Change& change, const base::Json& live) {
    const auto tier = plan::tierOf(live);
    if (change.kind == "Deployment" && (tier == "web" || tier == "workers") &&
        touches(change, "spec.template")) {
        change.effect = "stops " + pods(base::intAt(live, "/status/replicas").value_or(0)) +
                        " before any new one starts";
    }
}

std::vector<FieldChange> fieldChanges(const base::Json& intent, const base::Json& live) {
    std::vector<FieldChange> out;
    compareMaps("", intent, live, out);
    addRemovedCommonMetadata(intent, live, out);
    // The operator's own marks say nothing to people.
    std::erase_if(out, [](const FieldChange& field) {
        return std::any_of(std::begin(kMarks), std::end(kMarks), [&](const char* mark) {
            return field.path == std::string("metadata.annotations.") + mark;
        });
    });
    return out;
}

Change changeOf(const base::Json& object, const base::Json* live, Action action) {
    Change change{.action = action,
                  .kind = base::stringAt(object, "/kind").value_or(""),
                  .name = base::stringAt(object, "/metadata/name").value_or(""),
                  .fields = {},
                  .effect = ""};
    if (action == Action::Change && live != nullptr) {
        change.fields = fieldChanges(object, *live);
    }
    if (action == Action::Change && plan::isResizing(object)) {
        change.effect = "gives " + pods(base::intAt(*live, "/status/replicas").value_or(0)) +
                        " other resources in place";
    } else if (live != nullptr) {
        change.effect = effectOf(change, *live);
    } else if (action == Action::Make) {
        change.effect = effectOfMaking(change, object);
    }
    return change;
}

Change refusalOf(const std::string& app, const std::string& why) {
    return {
        .action = Action::Refuse, .kind = "ScalableApp", .name = app, .fields = {}, .effect = why};
}

void revealValues(std::vector<Change>& changes) {
    for (auto& change : changes) {
        for (auto& field : change.fields) {
            field.from = field.plainFrom.empty() ? field.from : field.plainFrom;
            field.to = field.plainTo.empty() ? field.to : field.plainTo;
        }
    }
}

std::string text(const std::string& app, const std::vector<Change>& changes) {
    auto keptLast = changes;
    std::stable_partition(keptLast.begin(), keptLast.end(),
                          [](const Change& one) { return one.action != Action::Keep; });
    std::string out = app + "\n";
    for (const auto& change : keptLast) {
        auto words = wordsOf(change.action);
        out += std::string("  ") + words.sign + " " + words.word + " " + change.kind + " " +
               change.name + (change.effect.empty() ? "" : ": " + change.effect) +
               (change.later ? " (later)\n" : "\n");
        for (const auto& field : change.fields) {
            out += "      " + field.path + ": " + (field.from.empty() ? "nothing" : field.from) +
                   " -> " + (field.to.empty() ? "nothing" : field.to) + "\n";
        }
    }
    return out;
}

base::Json json(const std::string& app, const std::vector<Change>& changes) {
    base::Json out = {{"app", app}, {"changes", base::Json::array()}};
    for (const auto& change : changes) {
        base::Json entry = {{"action", wordsOf(change.action).word},
                            {"kind", change.kind},
                            {"name", change.name},
                            {"effect", change.effect},
                            {"later", change.later},
                            {"fields", base::Json::array()}};
        for (const auto& field : change.fields) {
            entry["fields"].push_back(
                {{"path", field.path}, {"from", field.from}, {"to", field.to}});
        }
        out["changes"].push_back(entry);
    }
    return out;
}

}  // namespace cli
