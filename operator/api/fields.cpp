#include "api/fields.h"

#include <algorithm>
#include <cmath>
#include <format>
#include <numeric>

#include "api/misplaced.h"
#include "base/quantity.h"
#include "base/text.h"

namespace api {
namespace {

const base::Json& emptyObject() {
    static const base::Json kEmpty = base::Json::object();
    return kEmpty;
}

// Characters, as the API server counts them: UTF-8 continuation bytes do not count.
size_t lengthOf(const std::string& text) {
    return static_cast<size_t>(std::count_if(text.begin(), text.end(), [](char c) {
        return (static_cast<unsigned char>(c) & 0xC0U) != 0x80U;
    }));
}

size_t distance(const std::string& a, const std::string& b) {
    std::vector<size_t> row(b.size() + 1);
    std::iota(row.begin(), row.end(), size_t{0});
    for (size_t i = 1; i <= a.size(); ++i) {
        size_t diagonal = row[0];
        row[0] = i;
        for (size_t j = 1; j <= b.size(); ++j) {
            size_t change = diagonal + (a[i - 1] == b[j - 1] ? 0 : 1);
            diagonal = row[j];
            row[j] = std::min({change, row[j] + 1, row[j - 1] + 1});
        }
    }
    return row.back();
}

std::string shown(const base::Json& value) {
    constexpr size_t kMost = 80;
    std::string text = value.is_structured() ? std::string("\"") + value.type_name() + "\""
                                             : base::dumpJson(value);
    return text.size() > kMost ? text.substr(0, kMost) + "...\"" : text;
}

// What the schema's pattern takes: no sign, no exponent, digits on both sides of a point.
bool plainQuantity(const std::string& text) {
    auto isDigit = [&](size_t at) {
        return at < text.size() && text[at] >= '0' && text[at] <= '9';
    };
    const size_t point = text.find('.');
    auto quantity = base::Quantity::parse(text);
    return quantity && quantity->form() != base::Quantity::Form::Exponent && isDigit(0) &&
           (point == std::string::npos || isDigit(point + 1));
}

template <class Value>
base::Json orNull(const std::optional<Value>& value) {
    return value ? base::Json(*value) : base::Json();
}

template <class Value>
base::Json orNull(const Value& value) {
    return value;
}

// An object with a null stays text, because `kubectl apply` would take the null for a removal.
base::Json objectOrText(const std::string& text) {
    auto object = base::parseJson(text);
    if (!object || base::dumpJson(*object).contains(":null")) {
        return text;
    }
    return object->empty() ? base::Json("") : std::move(*object);
}

constexpr size_t kMostQuantities = 8;
constexpr size_t kLongestQuantity = 32;

}  // namespace

void Problem::add(const std::string& path, const std::string& what, bool ofOneField) {
    add({.path = path, .line = path + ": " + what}, ofOneField);
}

void Problem::add(FieldError error, bool ofOneField) {
    error.line = base::oneLine(error.line);  // names and values may hold anything
    all.push_back(std::move(error));
    sound = sound && !ofOneField;
}

std::string Problem::text() const {
    return base::join(all, "\n", &FieldError::line);
}

std::string didYouMean(const std::string& text, const std::vector<std::string>& candidates) {
    std::string best;
    size_t bestDistance = std::max<size_t>(2, text.size() / 3) + 1;
    for (const auto& candidate : candidates) {
        size_t far = distance(base::lowerCase(text), base::lowerCase(candidate));
        if (far < bestDistance) {
            bestDistance = far;
            best = candidate;
        }
    }
    // A field without its unit, such as `size` for `sizeGiB`.
    const auto isLonger = [&](const std::string& one) { return one.starts_with(text); };
    if (best.empty() && text.size() > 2 && std::ranges::count_if(candidates, isLonger) == 1) {
        return *std::ranges::find_if(candidates, isLonger);
    }
    return best;
}

Fields::Fields(const base::Json& object, std::string path, Problem& problem)
    : object_(object.is_object() ? object : emptyObject()),
      path_(std::move(path)),
      problem_(problem) {
    if (!object.is_object()) {
        invalid(path_, object, "must be an object");
    }
}

Fields::Fields(Description& description, Problem& problem)
    : object_(emptyObject()),
      path_(description.path()),
      problem_(problem),
      description_(&description) {}

Fields::Fields(Walk& walk, const Field& parent, Problem& problem)
    : object_(emptyObject()),
      path_(parent.path),
      problem_(problem),
      walk_(&walk),
      parent_(parent.traits),
      isWritable_(parent.isWritable),
      written_(base::Json::object()) {}

template <class Value>
void Fields::walkValue(const char* name, Value& value) {
    if (const auto at = step(name); visit(at, value)) {
        writeValue(name, *at.field, orNull(value));
    }
}

std::string Fields::pathOf(const std::string& name) const {
    return path_.empty() ? name : path_ + "." + name;
}

void Fields::invalid(const std::string& path, const base::Json& value, const std::string& remedy) {
    if (problem_.trusting) {
        return;
    }
    // The value of a variable may be a secret, and a pipeline's log keeps these errors.
    const auto field = path.substr(path.rfind('.') + 1);
    const bool isVariable =
        field == "env" || field.starts_with("env[") || (field == "value" && path.contains(".env["));
    problem_.add(path, "Invalid value: " + (isVariable ? "" : shown(value) + ": ") + remedy);
}

const base::Json* Fields::find(const char* name) {
    known_.emplace_back(name);
    auto found = object_.find(name);
    return found == object_.end() || found->is_null() ? nullptr : &*found;
}

const base::Json* Fields::require(const char* name, const char* remedy) {
    const auto* value = find(name);
    if (description_ != nullptr) {
        description_->require(name);
    } else if (value == nullptr && !problem_.trusting) {
        problem_.add({.path = pathOf(name),
                      .line = pathOf(name) + ": Required value: " + remedy,
                      .isMissing = true});
    }
    return value;
}

bool Fields::textWithin(const std::string& path, const base::Json& value, TextBounds bounds) {
    if (!value.is_string()) {
        invalid(path, value, "must be a string: put it in quotes");
        return false;
    }
    size_t length = lengthOf(value.get_ref<const std::string&>());
    if (!problem_.trusting && (length < bounds.least || length > bounds.most)) {
        invalid(path, value,
                length < bounds.least
                    ? "may not be empty"
                    : "may not be longer than " + std::to_string(bounds.most) + " characters");
        return false;
    }
    return true;
}

void Fields::text(const char* name, std::optional<std::string>& out, TextBounds bounds,
                  std::string_view about) {
    walkValue(name, out);
    if (describes(about)) {
        description_->text(name, about, bounds, orNull(out));
    }
    const auto* value = find(name);
    if (value != nullptr && textWithin(pathOf(name), *value, bounds)) {
        out = value->get<std::string>();
    }
}

void Fields::text(const char* name, std::string& out, TextBounds bounds, std::string_view about) {
    std::optional<std::string> value = out;
    text(name, value, bounds, about);
    out = std::move(*value);
}

void Fields::requiredText(const char* name, std::string& out, TextBounds bounds, const char* remedy,
                          std::string_view about) {
    require(name, remedy);
    text(name, out, bounds, about);
}

void Fields::integer(const char* name, std::optional<int64_t>& out, int64_t least, int64_t most,
                     std::string_view about) {
    walkValue(name, out);
    if (describes(about)) {
        description_->integer(name, about, {least, most}, orNull(out));
    }
    const auto* value = find(name);
    if (value == nullptr) {
        return;
    }
    // 5.0 is an integer to the API server; what does not fit 64 bits is out of bounds anyway.
    bool whole =
        value->is_number_integer() ||
        (value->is_number_float() && value->get<double>() == std::floor(value->get<double>()));
    if (!whole) {
        invalid(pathOf(name), *value, "must be a whole number");
        return;
    }
    double wide = value->get<double>();
    if (problem_.trusting) {
        least = std::min<int64_t>(least, 1);
        if (wide < static_cast<double>(least)) {
            problem_.add(pathOf(name), shown(*value) + " is less than " + std::to_string(least));
            return;
        }
    } else if (wide < static_cast<double>(least) || wide > static_cast<double>(most)) {
        invalid(pathOf(name), *value,
                "must be between " + std::to_string(least) + " and " + std::to_string(most));
        return;
    }
    out = value->get<int64_t>();
}

void Fields::integer(const char* name, int64_t& out, int64_t least, int64_t most,
                     std::string_view about) {
    std::optional<int64_t> value = out;
    integer(name, value, least, most, about);
    out = *value;
}

void Fields::boolean(const char* name, bool& out, std::string_view about) {
    walkValue(name, out);
    if (describes(about)) {
        description_->boolean(name, about, out);
    }
    const auto* value = find(name);
    if (value != nullptr && !value->is_boolean()) {
        invalid(pathOf(name), *value, "must be true or false, without quotes");
    } else if (value != nullptr) {
        out = value->get<bool>();
    }
}

void Fields::flag(const char* name, bool& out, std::string_view about) {
    if (describes(about)) {
        description_->boolean(name, about, nullptr);
    }
    boolean(name, out, "");
}

void Fields::oneOf(const char* name, std::string& out, const std::vector<std::string>& values,
                   std::string_view about) {
    walkValue(name, out);
    if (describes(about)) {
        description_->oneOf(name, about, values, out);
    }
    const auto* value = find(name);
    if (value == nullptr) {
        return;
    }
    if (isOneOf(pathOf(name), *value, values)) {
        out = value->get<std::string>();
    }
}

bool Fields::isOneOf(const std::string& path, const base::Json& value,
                     const std::vector<std::string>& values) {
    if (value.is_string() &&
        (problem_.trusting ||
         std::find(values.begin(), values.end(), value.get<std::string>()) != values.end())) {
        return true;
    }
    std::string list;
    for (const auto& one : values) {
        list += (list.empty() ? "\"" : ", \"") + one + "\"";
    }
    if (!problem_.trusting) {
        problem_.add(path, "Unsupported value: " + shown(value) + ": supported values: " + list);
    }
    return false;
}

void Fields::items(const char* name, size_t maxItems,
                   const std::function<void(const base::Json&, const std::string&)>& each) {
    const auto* value = find(name);
    if (value == nullptr) {
        return;
    }
    if (!value->is_array() || value->size() > maxItems) {
        auto list = listForMap(name, *value);
        invalid(pathOf(name), *value,
                list.empty() ? "must be a list of at most " + std::to_string(maxItems) + " items"
                             : list);
        return;
    }
    for (size_t i = 0; i < value->size(); ++i) {
        each((*value)[i], pathOf(name) + "[" + std::to_string(i) + "]");
    }
}

void Fields::texts(const char* name, std::vector<std::string>& out, size_t maxItems,
                   size_t maxLength, std::string_view about) {
    walkValue(name, out);
    if (describes(about)) {
        description_->texts(name, about, maxItems, maxLength);
    }
    items(name, maxItems, [&](const base::Json& item, const std::string& path) {
        if (textWithin(path, item, {0, maxLength})) {
            out.push_back(item.get<std::string>());
        }
    });
}

void Fields::words(const char* name, std::vector<std::string>& out,
                   const std::vector<std::string>& values, std::string_view about) {
    walkValue(name, out);
    if (describes(about)) {
        description_->words(name, about, values);
    }
    items(name, values.size(), [&](const base::Json& item, const std::string& path) {
        if (isOneOf(path, item, values)) {
            out.push_back(item.get<std::string>());
        }
    });
}

void Fields::textMap(const char* name, std::map<std::string, std::string>& out,
                     size_t maxProperties, size_t maxLength, std::string_view about) {
    walkValue(name, out);
    if (describes(about)) {
        description_->textMap(name, about, maxProperties, maxLength);
    }
    const auto* value = find(name);
    if (value == nullptr) {
        return;
    }
    if (!value->is_object() || value->size() > maxProperties) {
        invalid(pathOf(name), *value,
                "must be a map of at most " + std::to_string(maxProperties) + " entries");
        return;
    }
    for (const auto& [key, item] : value->items()) {
        if (textWithin(pathOf(name) + "." + key, item, {0, maxLength})) {
            out[key] = item.get<std::string>();
        }
    }
}

void Fields::jsonObject(const char* name, std::string& out, size_t maxLength,
                        std::string_view about) {
    if (const auto at = step(name); visit(at, out)) {
        writeValue(name, *at.field, objectOrText(out));
    }
    if (describes(about)) {
        description_->jsonObject(name, about, maxLength);
    }
    const auto* value = find(name);
    if (value == nullptr) {
        return;
    }
    if (value->is_object()) {
        out = base::dumpJson(*value);
    } else if (!value->is_string()) {
        invalid(pathOf(name), *value, "must be an object, or one as JSON text");
    } else if (textWithin(pathOf(name), *value, {0, maxLength})) {
        out = value->get<std::string>();
        size_t first = out.find_first_not_of(" \t\r\n");
        if (!out.empty() && (first == std::string::npos || out[first] != '{')) {
            invalid(pathOf(name), *value, "must be an object, or one as JSON text: '{...}'");
        }
    }
}

void Fields::quantities(const char* name, std::map<std::string, std::string>& out,
                        std::string_view about) {
    walkValue(name, out);
    if (describes(about)) {
        description_->quantities(name, about, kMostQuantities, kLongestQuantity);
    }
    const auto* value = find(name);
    if (value == nullptr) {
        return;
    }
    std::string path = pathOf(name);
    if (!value->is_object() || value->size() > kMostQuantities) {
        problem_.add(path, "Invalid value: must be a map of at most 8 quantities");
        return;
    }
    for (const auto& [key, item] : value->items()) {
        std::string text = item.is_string() ? item.get<std::string>() : base::dumpJson(item);
        bool fits = (item.is_string() || item.is_number_integer()) &&
                    text.size() <= kLongestQuantity && plainQuantity(text);
        if (!fits) {
            const auto remedy = item.is_number()
                                    ? std::format("write {}m, or put it in quotes",
                                                  std::llround(item.get<double>() * 1000))
                                    : "must be a quantity, for example 100m or 64Mi";
            problem_.add(std::format("{}.{}", path, key),
                         std::format("Invalid value: {}: {}", base::dumpJson(item), remedy));
        }
        out[key] = std::move(text);
    }
}

void Fields::list(const char* name, ListBounds bounds, std::string_view about,
                  const std::function<void(Fields&)>& read) {
    if (const auto at = step(name); at.field != nullptr && walk_->mode == Walk::Mode::List) {
        auto field = *at.field;
        field.isWritable = false;
        walkItems(name, std::move(field), 1, [&](Fields& item, size_t) { read(item); });
    }
    if (describes(about)) {
        Description item(pathOf(name) + "[]", problem_);
        Fields fields(item, problem_);
        read(fields);
        description_->list(name, about, item, bounds);
    }
    std::set<std::string> seen;
    items(name, bounds.most, [&](const base::Json& value, const std::string& path) {
        Fields item(value, path, problem_);
        read(item);
        if (bounds.key != nullptr) {
            item.refuseTwice(bounds.key, seen);
        }
        item.end();
    });
}

void Fields::object(const char* name, std::string_view about,
                    const std::function<void(Fields&)>& read, Absent absent) {
    if (const auto at = step(name); at.field != nullptr) {
        walkObject(name, *at.field, read);
    }
    if (describes(about)) {
        Description description(pathOf(name), problem_);
        Fields fields(description, problem_);
        read(fields);
        description_->object(name, about, description, absent);
    }
    if (const auto* value = find(name)) {
        Fields inner(*value, pathOf(name), problem_);
        read(inner);
        inner.end();
    }
}

void Fields::rule(bool holds, const std::string& message, const Cel& cel) {
    serverRule(message, cel);
    if (!holds && problem_.sound && description_ == nullptr) {
        problem_.add(path_, message, false);
    }
}

void Fields::serverRule(const std::string& message, const Cel& cel) {
    if (description_ != nullptr && !std::string_view(cel.rule).empty()) {
        description_->rule(message, cel);
    }
}

void Fields::refuseTwice(const char* key, std::set<std::string>& seen) {
    std::string name = base::textAt(object_, std::string("/") + key);
    if (!name.empty() && !seen.insert(name).second) {
        problem_.add(path_,
                     std::string("Duplicate value: {\"") + key + "\":\"" + name + "\"}: remove " +
                         (std::string_view(key) == "name" ? "or rename " : "") + "one of them");
    }
}

void Fields::different(const char* name, const std::vector<std::string>& texts) {
    if (description_ != nullptr) {
        description_->different(name);
    }
    std::set<std::string> seen;
    for (size_t i = 0; i < texts.size(); ++i) {
        if (!seen.insert(texts[i]).second) {
            problem_.add(pathOf(name) + "[" + std::to_string(i) + "]",
                         "Duplicate value: \"" + texts[i] + "\": remove one of them");
        }
    }
}

void Fields::end() {
    if (!problem_.refuseUnknown) {
        return;
    }
    for (const auto& [key, value] : object_.items()) {
        if (std::find(known_.begin(), known_.end(), key) == known_.end()) {
            auto place = whereItBelongs(pathOf(key));
            std::string meant = place.empty() ? didYouMean(key, known_) : "";
            // Misspelt: that is why the one that was meant is missing.
            std::erase_if(problem_.all, [&](const FieldError& one) {
                return one.isMissing && one.path == pathOf(meant);
            });
            problem_.add({.path = pathOf(key),
                          .line = "unknown field \"" + pathOf(key) + "\": " +
                                  (!place.empty()  ? place
                                   : meant.empty() ? "remove it"
                                                   : "did you mean \"" + meant + "\"?")});
        }
    }
}

base::Json describe(const std::function<void(Fields&)>& read, Problem& problem) {
    Description description("", problem);
    Fields fields(description, problem);
    read(fields);
    return description.schema();
}

}  // namespace api
