#include "definitions/page.h"

#include <algorithm>
#include <map>

#include "base/text.h"

namespace definitions {
namespace {

using base::Json;

// Clauses that several others have, in the same words: their fields are listed once, at the end.
constexpr const char* kShared[] = {"env", "envFrom", "overrides", "resources", "volumes"};

// A clause that has the fields of another kind.
constexpr const char* kTemplate = "experiment";
constexpr const char* kOfTemplate = "\n[Its fields](#chaosexperiment)\n";

constexpr const char* kHead =
    "| field | type | default | bounds | |\n"
    "|---|---|---|---|---|\n";

// The pods of a chaos run take only some of the overrides, so theirs are listed in place.
bool isOfChaosRun(const std::string& name, const Json& object) {
    return name == "overrides" && !object.at("properties").contains("podTemplatePatch");
}

std::string cell(std::string text) {
    for (size_t at = 0; (at = text.find('|', at)) != std::string::npos; at += 2) {
        text.insert(at, "\\");
    }
    return text;
}

std::string code(const Json& value) {
    if (value == "") {
        return "`\"\"`";
    }
    return "`" + (value.is_string() ? value.get<std::string>() : base::dumpJson(value)) + "`";
}

// Of the heading of that name.
std::string anchorOf(const std::string& name) {
    return base::lowerCase(name);
}

// What can have fields of its own: an object, or the items of a list of objects.
const Json* insideOf(const Json& field) {
    const auto* items = base::at(field, "/items");
    return base::at(items != nullptr ? *items : field, "/properties") == nullptr ? nullptr
           : items != nullptr ? items
                              : &field;
}

std::string typeOf(const Json& field) {
    std::string type = base::textAt(field, "/type");
    if (type == "array") {
        return insideOf(field) != nullptr ? "list" : "list of strings";
    }
    return type == "object" && field.contains("additionalProperties") ? "map" : type;
}

// "1 to 40 characters"
std::string range(const Json& field, const char* least, const char* most, const std::string& unit) {
    auto from = base::intAt(field, std::string("/") + least).value_or(0);
    auto to = base::intAt(field, std::string("/") + most);
    if (!to) {
        return "";
    }
    return (from == 0 && !unit.empty() ? "up to " : std::to_string(from) + " to ") +
           std::to_string(*to) + unit;
}

std::string boundsOf(const Json& field) {
    std::string out;
    const bool words = base::at(field, "/items/enum") != nullptr;
    for (const auto& value : base::arrayAt(field, words ? "/items/enum" : "/enum")) {
        out += (out.empty() ? "" : ", ") + code(value);
    }
    if (!out.empty()) {
        return out;
    }
    std::string type = base::textAt(field, "/type");
    return type == "integer"  ? range(field, "minimum", "maximum", "")
           : type == "string" ? range(field, "minLength", "maxLength", " characters")
           : type == "array"  ? range(field, "minItems", "maxItems", " items")
                              : range(field, "minProperties", "maxProperties", " entries");
}

class Page {
  public:
    std::string text =
        "<!-- Made from operator/api: cmake --build build/dev --target definitions -->\n"
        "# Fields\n"
        "Every field that a manifest may have. `kubectl explain` has shorter descriptions; for a "
        "structure that repeats, such as `overrides`, it refers to the first use.\n";

    void kind(const std::string& name, const Json& schema) {
        const Json& spec = schema.at("properties").at("spec");
        text += "\n## " + name + "\n" + kHead;
        std::vector<std::string> messages;
        own(schema, messages);
        own(spec, messages);
        for (const auto& [field, child] : spec.at("properties").items()) {
            if (insideOf(child) == nullptr) {
                row(field, child, isRequired(spec, field));
                own(child, messages);
            }
        }
        rules(messages);
        for (const auto& [field, child] : spec.at("properties").items()) {
            if (insideOf(child) != nullptr) {
                text += "\n### " + name + ": " + field + "\n" +
                        base::textAt(child, "/description") +
                        (isRequired(spec, field) ? " It is required." : "") + "\n";
                if (field == kTemplate) {
                    text += kOfTemplate;
                } else {
                    clause(child);
                }
            }
        }
    }

    void shared() {
        for (const auto& [name, field] : shared_) {
            text += "\n## " + name + "\nThe same wherever it may be given.\n";
            clause(field);
        }
    }

  private:
    static bool isRequired(const Json& object, const std::string& name) {
        const auto& required = base::arrayAt(object, "/required");
        return std::find(required.begin(), required.end(), Json(name)) != required.end();
    }

    void clause(const Json& field) {
        text += std::string("\n") + kHead;
        rows(*insideOf(field), "");
        std::vector<std::string> messages;
        collect(field, messages);
        rules(messages);
    }

    void row(const std::string& path, const Json& field, bool required) {
        const auto* byDefault = base::at(field, "/default");
        bool shown = byDefault != nullptr && !byDefault->is_structured() && *byDefault != "";
        text += "| `" + path + "` | " + typeOf(field) + " | " +
                (required ? "required"
                 : shown  ? cell(code(*byDefault))
                          : "") +
                " | " + cell(boundsOf(field)) + " | " + cell(base::textAt(field, "/description")) +
                " |\n";
    }

    void rows(const Json& object, const std::string& prefix) {
        for (const auto& [name, field] : object.at("properties").items()) {
            std::string path = prefix + name;
            const auto* inside = insideOf(field);
            if (inside != nullptr && !isOfChaosRun(name, *inside) &&
                std::find(std::begin(kShared), std::end(kShared), name) != std::end(kShared)) {
                shared_.emplace(name, field);
                Json linked = field;
                linked["description"] =
                    base::textAt(field, "/description") + " [Its fields](#" + anchorOf(name) + ")";
                row(path, linked, isRequired(object, name));
                continue;
            }
            row(path, field, isRequired(object, name));
            if (inside != nullptr) {
                rows(*inside, path + (field.contains("items") ? "[]." : "."));
            }
        }
    }

    // What has to hold between fields, and what a single one may look like.
    static void own(const Json& schema, std::vector<std::string>& out) {
        for (const auto& rule : base::arrayAt(schema, "/x-kubernetes-validations")) {
            std::string message = base::textAt(rule, "/message");
            if (std::find(out.begin(), out.end(), message) == out.end()) {
                out.push_back(std::move(message));
            }
        }
    }

    void collect(const Json& schema, std::vector<std::string>& out) const {
        own(schema, out);
        if (const auto* items = base::at(schema, "/items")) {
            collect(*items, out);
        }
        if (const auto* properties = base::at(schema, "/properties")) {
            for (const auto& [name, field] : properties->items()) {
                if (!shared_.contains(name)) {
                    collect(field, out);
                }
            }
        }
    }

    void rules(const std::vector<std::string>& messages) {
        text += messages.empty() ? "" : "\n";
        for (const auto& message : messages) {
            text += "- " + message + "\n";
        }
    }

    std::map<std::string, Json> shared_;
};

constexpr const char* kStatusHead =
    "\n| field | type | meaning |\n"
    "|---|---|---|\n";

std::string statusTypeOf(const Json& field) {
    if (base::textAt(field, "/format") == "date-time") {
        return "time";
    }
    const bool scalars = field.contains("items") && insideOf(field) == nullptr;
    return scalars ? "list of " + base::textAt(field, "/items/type") + "s" : typeOf(field);
}

std::string statusRow(const std::string& path, const Json& field) {
    const std::string values = field.contains("enum") ? " Values: " + boundsOf(field) + "." : "";
    return "| `" + path + "` | " + statusTypeOf(field) + " | " +
           cell(base::textAt(field, "/description") + values) + " |\n";
}

std::string statusRowsBelow(const std::string& path, const Json& field) {
    std::string out;
    if (const auto* inside = insideOf(field)) {
        const std::string prefix = path + (field.contains("items") ? "[]." : ".");
        for (const auto& [name, child] : inside->at("properties").items()) {
            out += statusRow(prefix + name, child) + statusRowsBelow(prefix + name, child);
        }
    }
    return out;
}

}  // namespace

std::string pageOf(const std::vector<std::pair<std::string, Json>>& kinds) {
    Page page;
    for (const auto& [name, schema] : kinds) {
        page.kind(name, schema);
    }
    page.shared();
    return page.text;
}

std::string statusPageOf(const std::vector<std::pair<std::string, Json>>& kinds) {
    std::string text =
        "<!-- Made from operator/api/status and chaos/model: cmake --build build/dev --target "
        "definitions -->\n"
        "# Status fields\n"
        "Every field of `status`. Fields that do not apply are absent. [Status](status.md) "
        "explains the conditions and their reasons.\n";
    for (const auto& [kind, status] : kinds) {
        std::string sections;
        text += "\n## " + kind + "\n" + kStatusHead;
        for (const auto& [name, field] : status.at("properties").items()) {
            if (insideOf(field) == nullptr) {
                text += statusRow(name, field);
                continue;
            }
            sections.append("\n### ").append(kind).append(": ").append(name).append("\n");
            sections += base::textAt(field, "/description") + "\n" + kStatusHead +
                        statusRowsBelow(name, field);
        }
        text += sections;
    }
    return text;
}

}  // namespace definitions
