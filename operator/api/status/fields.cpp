#include "api/status/fields.h"

#include <algorithm>
#include <ranges>

#include "base/text.h"

namespace api {
namespace {

using base::Json;

Json schemaOfText(StatusText bounds) {
    Json out{{"type", "string"}};
    if (bounds.least > 0) {
        out["minLength"] = bounds.least;
    }
    out.update(bounds.most == 0 ? Json{{"format", "date-time"}} : Json{{"maxLength", bounds.most}});
    if (bounds.pattern != nullptr) {
        out["pattern"] = bounds.pattern;
    }
    return out;
}

Json schemaOfNumber(StatusNumber bounds) {
    Json out{{"type", "integer"}, {"format", bounds.is32Bits ? "int32" : "int64"}};
    if (bounds.least) {
        out["minimum"] = *bounds.least;
    }
    if (bounds.most) {
        out["maximum"] = *bounds.most;
    }
    return out;
}

Json withDescription(std::string_view about, const Json& schema) {
    Json out = about.empty() ? Json::object() : Json{{"description", about}};
    out.update(schema);
    return out;
}

std::string boundedText(const std::string& text, StatusText bounds, bool ellipsis) {
    if (bounds.most == 0 || text.size() <= bounds.most) {
        return text;
    }
    const std::string end = ellipsis ? "..." : "";
    return base::cutUtf8(text, bounds.most - end.size()) + end;
}

int64_t boundedNumber(int64_t number, StatusNumber bounds) {
    return std::clamp(number, bounds.least.value_or(bounds.is32Bits ? INT32_MIN : INT64_MIN),
                      bounds.most.value_or(bounds.is32Bits ? INT32_MAX : INT64_MAX));
}

}  // namespace

std::vector<std::string> splitWords(std::string_view list) {
    return list | std::views::split(std::string_view(", ")) |
           std::ranges::to<std::vector<std::string>>();
}

void StatusFields::read(const Json& object, const Declaration& declare) {
    StatusFields(Mode::Read, &object, {}).inside(declare);
}

Json StatusFields::write(const Declaration& declare) {
    StatusFields fields(Mode::Write, nullptr, {});
    fields.inside(declare);
    return std::move(fields.out_);
}

Json StatusFields::describe(const Declaration& declare) {
    StatusFields fields(Mode::Describe, nullptr, {});
    fields.inside(declare);
    return std::move(fields.out_);
}

void StatusFields::inside(const Declaration& declare) {
    if (mode_ != Mode::Read) {
        out_ = Json::object();
    }
    declare(*this);
    if (mode_ == Mode::Describe) {
        Json properties = std::exchange(out_, {{"type", "object"}});
        if (!required_.empty()) {
            out_["required"] = required_;
        }
        out_["properties"] = std::move(properties);
    }
}

const Json& StatusFields::find(const char* name) const {
    static const Json kAbsent;
    const auto found = in_->find(name);
    return found == in_->end() ? kAbsent : *found;
}

void StatusFields::put(const char* name, Json value, bool isEmpty) {
    const Empty empty = std::exchange(empty_, Empty::Omitted);
    if (isEmpty && empty == Empty::Null) {
        out_[name] = nullptr;
    } else if (!isEmpty || (!value.is_null() &&
                            (empty == Empty::Kept || std::ranges::contains(required_, name)))) {
        out_[name] = std::move(value);
    }
}

void StatusFields::putSchema(const char* name, std::string_view about, const Json& schema) {
    out_[name] = withDescription(about, schema);
}

void StatusFields::text(const char* name, std::string& value, StatusText bounds,
                        std::string_view about) {
    if (mode_ == Mode::Describe) {
        putSchema(name, about, schemaOfText(bounds));
    } else if (mode_ == Mode::Write) {
        put(name, boundedText(value, bounds, style.ellipsis), value.empty());
    } else if (const auto& stored = find(name); stored.is_string()) {
        stored.get_to(value);
    }
}

void StatusFields::oneOf(const char* name, std::string& value,
                         const std::vector<std::string>& words, std::string_view about) {
    if (mode_ == Mode::Describe) {
        putSchema(name, about, {{"type", "string"}, {"enum", words}});
    } else if (mode_ == Mode::Write) {
        put(name, std::ranges::contains(words, value) ? Json(value) : Json(),
            !std::ranges::contains(words, value));
    } else {
        text(name, value, {}, about);
    }
}

void StatusFields::time(const char* name, std::optional<base::WallTime>& value,
                        std::string_view about, StatusText bounds) {
    std::string stored;
    if (mode_ == Mode::Write && value) {
        stored = style.microseconds ? base::formatMicroTime(*value) : base::formatTime(*value);
    }
    text(name, stored, bounds, about);
    if (base::WallTime read; mode_ == Mode::Read && base::parseTime(stored, read)) {
        value = std::chrono::floor<std::chrono::microseconds>(read);
    }
}

void StatusFields::time(const char* name, base::WallTime& value, std::string_view about,
                        StatusText bounds) {
    const bool isSet = value != base::WallTime() || std::ranges::contains(required_, name);
    auto stored = isSet ? std::optional(value) : std::nullopt;
    time(name, stored, about, bounds);
    update(value, stored.value_or(value));
}

void StatusFields::number(const char* name, std::optional<int64_t>& value, StatusNumber bounds,
                          std::string_view about) {
    if (mode_ == Mode::Describe) {
        putSchema(name, about, schemaOfNumber(bounds));
    } else if (mode_ == Mode::Write) {
        put(name, value ? Json(boundedNumber(*value, bounds)) : Json(), !value);
    } else {
        value = base::intAt(find(name), "");
    }
}

void StatusFields::number(const char* name, int64_t& value, StatusNumber bounds,
                          std::string_view about) {
    std::optional stored = value;
    number(name, stored, bounds, about);
    update(value, stored.value_or(value));
}

void StatusFields::nonZero(const char* name, int64_t& value, StatusNumber bounds,
                           std::string_view about) {
    auto stored = value == 0 ? std::nullopt : std::optional(value);
    number(name, stored, bounds, about);
    update(value, stored.value_or(0));
}

void StatusFields::boolean(const char* name, std::optional<bool>& value, std::string_view about) {
    if (mode_ == Mode::Describe) {
        putSchema(name, about, {{"type", "boolean"}});
    } else if (mode_ == Mode::Write) {
        put(name, value ? Json(*value) : Json(), !value);
    } else {
        value = base::boolAt(find(name), "");
    }
}

void StatusFields::boolean(const char* name, bool& value, std::string_view about) {
    std::optional stored = value;
    boolean(name, stored, about);
    update(value, stored.value_or(value));
}

void StatusFields::flag(const char* name, bool& value, std::string_view about) {
    auto stored = value ? std::optional(true) : std::nullopt;
    boolean(name, stored, about);
    update(value, stored.value_or(false));
}

void StatusFields::nested(const char* name, bool present, std::string_view about,
                          const Declaration& declare) {
    StatusFields inner(mode_, mode_ == Mode::Read ? &find(name) : nullptr, style);
    if (mode_ == Mode::Read ? inner.in_->is_object() : present || mode_ == Mode::Describe) {
        inner.inside(declare);
    }
    if (mode_ == Mode::Describe) {
        putSchema(name, about, inner.out_);
    } else if (mode_ == Mode::Write) {
        put(name, std::move(inner.out_), !present);
    }
}

void StatusFields::items(const char* name, size_t size, StatusList bounds, std::string_view about,
                         const Item& each) {
    const auto item = [&](size_t index, const Json* stored) {
        StatusFields fields(mode_, stored, style);
        each(index, fields);
        return std::move(fields.out_);
    };
    if (mode_ == Mode::Read) {
        for (const auto& stored : base::arrayAt(find(name), "")) {
            item(size++, &stored);
        }
    } else if (mode_ == Mode::Write) {
        auto written = Json::array();
        for (size_t index = 0; index < size && written.size() < bounds.most; ++index) {
            Json one = item(index, nullptr);
            if (bounds.key == nullptr || std::ranges::none_of(written, [&](const Json& earlier) {
                    return earlier.at(bounds.key) == one.at(bounds.key);
                })) {
                written.push_back(std::move(one));
            }
        }
        put(name, std::move(written), size == 0 && !style.emptyLists);
    } else {
        Json schema{{"type", "array"},
                    {"maxItems", bounds.most},
                    {"x-kubernetes-list-type", bounds.key == nullptr ? "atomic" : "map"}};
        if (bounds.key != nullptr) {
            schema["x-kubernetes-list-map-keys"] = Json::array({bounds.key});
        }
        schema["items"] = withDescription(bounds.itemAbout, item(0, nullptr));
        putSchema(name, about, schema);
    }
}

void StatusFields::texts(const char* name, std::vector<std::string>& values, StatusList list,
                         StatusText bounds, std::string_view about) {
    items(name, values.size(), list, about, [&](size_t index, StatusFields& item) {
        if (mode_ == Mode::Describe) {
            item.out_ = schemaOfText(bounds);
        } else if (mode_ == Mode::Write) {
            item.out_ = boundedText(values[index], bounds, style.ellipsis);
        } else if (item.in_->is_string()) {
            values.push_back(item.in_->get<std::string>());
        }
    });
}

void StatusFields::texts(const char* name, std::optional<std::vector<std::string>>& values,
                         StatusList list, StatusText bounds, std::string_view about) {
    auto stored = values.value_or(std::vector<std::string>());
    next(values ? Empty::Kept : Empty::Omitted).texts(name, stored, list, bounds, about);
    if (mode_ == Mode::Read && find(name).is_array()) {
        values = std::move(stored);
    }
}

void StatusFields::numbers(const char* name, std::vector<int64_t>& values, StatusList list,
                           StatusNumber bounds, std::string_view about) {
    items(name, values.size(), list, about, [&](size_t index, StatusFields& item) {
        if (mode_ == Mode::Describe) {
            item.out_ = schemaOfNumber(bounds);
        } else if (mode_ == Mode::Write) {
            item.out_ = boundedNumber(values[index], bounds);
        } else {
            values.push_back(base::intAt(*item.in_, "").value_or(bounds.least.value_or(0)));
        }
    });
}

void StatusFields::textMap(const char* name, std::map<std::string, std::string>& values,
                           size_t most, StatusText bounds, std::string_view about) {
    if (mode_ == Mode::Describe) {
        putSchema(name, about,
                  {{"type", "object"},
                   {"maxProperties", most},
                   {"additionalProperties", schemaOfText(bounds)}});
    } else if (mode_ == Mode::Write) {
        auto written = Json::object();
        for (const auto& [key, value] : values | std::views::take(most)) {
            written[key] = boundedText(value, bounds, style.ellipsis);
        }
        put(name, std::move(written), values.empty());
    } else if (const auto& stored = find(name); stored.is_object()) {
        for (const auto& [key, value] : stored.items()) {
            values[key] = base::textAt(value, "");
        }
    }
}

}  // namespace api
