// Reads a status from JSON, writes it and builds its schema, all from one declaration of its
// fields:
//
//   void Endpoint::declare(StatusFields& f) {
//       f.require({"name"});
//       f.text("name", name, {63}, "Name of the endpoint.");  // at most 63 bytes
//   }
//
// The reader ignores unknown fields, unknown enum values and values of another type. The writer
// cuts or clamps each value to its bounds, because one value out of bounds would make the API
// server refuse the whole status, which is the controllers' only persistent state.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "api/status/part.h"
#include "api/status/words.h"
#include "base/clock.h"
#include "base/json.h"

namespace api {

struct StatusText {
    size_t most = 0;  // the maximum length in bytes; 0 declares a time in RFC 3339 format
    size_t least = 0;
    const char* pattern = nullptr;
};
inline constexpr StatusText kDateTime{};

struct StatusNumber {
    bool is32Bits = false;
    std::optional<int64_t> least = 0;
    std::optional<int64_t> most = {};
};
inline constexpr StatusNumber kCount{};
inline constexpr StatusNumber kSmallCount{.is32Bits = true};
inline constexpr int64_t kMaxExact =
    (1LL << 53) - 1;  // the largest integer that is exact in all JSON readers

struct StatusList {
    size_t most = 0;
    const char* key = nullptr;        // the field that is unique in each item
    std::string_view itemAbout = {};  // the description of an item
};

class StatusFields {
  public:
    using Declaration = std::function<void(StatusFields&)>;

    static void read(const base::Json& object, const Declaration& declare);
    static base::Json write(const Declaration& declare);
    static base::Json describe(const Declaration& declare);

    // Options of the writer, which apply to this object and to the objects inside it.
    struct Style {
        bool microseconds = false;
        bool emptyLists = false;  // writes empty lists too, so that a merge patch can clear a list
        bool ellipsis = false;    // "..." ends a text that was cut
    };
    Style style;

    // Names the required fields, which are written even if empty. Call it before declaring them.
    void require(std::vector<std::string> names) { required_ = std::move(names); }
    // Makes the writer keep the next field if that field is empty.
    StatusFields& evenIfEmpty() { return next(Empty::Kept); }
    // Makes the writer set the next field to null if it is empty, so that a merge patch removes it.
    StatusFields& nullIfEmpty() { return next(Empty::Null); }

    // The writer omits empty texts, lists, maps and optionals, and a time at the epoch.
    void text(const char* name, std::string& value, StatusText bounds, std::string_view about);
    void oneOf(const char* name, std::string& value, const std::vector<std::string>& words,
               std::string_view about);
    void time(const char* name, base::WallTime& value, std::string_view about,
              StatusText bounds = kDateTime);
    void time(const char* name, std::optional<base::WallTime>& value, std::string_view about,
              StatusText bounds = kDateTime);
    void number(const char* name, int64_t& value, StatusNumber bounds, std::string_view about);
    void number(const char* name, std::optional<int64_t>& value, StatusNumber bounds,
                std::string_view about);
    void boolean(const char* name, bool& value, std::string_view about);
    void boolean(const char* name, std::optional<bool>& value, std::string_view about);
    // Like number() and boolean(), but the writer omits zero and false.
    void nonZero(const char* name, int64_t& value, StatusNumber bounds, std::string_view about);
    void flag(const char* name, bool& value, std::string_view about);
    void texts(const char* name, std::vector<std::string>& values, StatusList list,
               StatusText bounds, std::string_view about);
    // For an optional list. The writer omits nullopt, but writes an empty list as [].
    void texts(const char* name, std::optional<std::vector<std::string>>& values, StatusList list,
               StatusText bounds, std::string_view about);
    void numbers(const char* name, std::vector<int64_t>& values, StatusList list,
                 StatusNumber bounds, std::string_view about);
    void textMap(const char* name, std::map<std::string, std::string>& values, size_t most,
                 StatusText bounds, std::string_view about);

    // Declares an enum. If `open` is set, the schema allows any string within those bounds, instead
    // of listing the enum's values.
    template <Worded Enum>
    void word(const char* name, std::optional<Enum>& value, std::string_view about,
              std::optional<StatusText> open = {}) {
        std::string stored = api::word(value);
        open ? text(name, stored, *open, about) : oneOf(name, stored, allWords<Enum>(), about);
        update(value, parseWord<Enum>(stored));
    }
    template <Worded Enum>
    void word(const char* name, Enum& value, std::string_view about,
              std::optional<StatusText> open = {}) {
        std::optional stored = value;
        word(name, stored, about, open);
        update(value, stored.value_or(value));
    }

    // Declares a list of enums. An unrecognized item becomes `unknown`, to preserve the positions.
    template <Worded Enum>
    void words(const char* name, std::vector<Enum>& values, Enum unknown, StatusList list,
               std::string_view about) {
        items(name, values.size(), list, about, [&](size_t index, StatusFields& item) {
            if (mode_ == Mode::Describe) {
                item.out_ = {{"type", "string"}, {"enum", allWords<Enum>()}};
            } else if (mode_ == Mode::Write) {
                item.out_ = api::word(values[index]);
            } else {
                values.push_back(parseWord<Enum>(base::textAt(*item.in_, "")).value_or(unknown));
            }
        });
    }

    // Declares a nested object. `T` is a struct with a method declare().
    template <class T>
    void object(const char* name, T& value, std::string_view about) {
        nested(name, true, about, [&](StatusFields& f) { value.declare(f); });
    }
    template <class T>
    void object(const char* name, std::optional<T>& value, std::string_view about) {
        nested(name, value.has_value(), about,
               [&](StatusFields& f) { (value ? *value : value.emplace()).declare(f); });
    }
    template <class T>
    void object(const char* name, Part<T>& value, std::string_view about) {
        object(name, value.value_, about);
    }
    template <class T, class Declare = void (T::*)(StatusFields&)>
    void list(const char* name, std::vector<T>& values, StatusList bounds, std::string_view about,
              Declare declare = &T::declare) {
        items(name, values.size(), bounds, about, [&](size_t index, StatusFields& item) {
            item.inside([&](StatusFields& f) {
                std::invoke(declare, index < values.size() ? values[index] : values.emplace_back(),
                            f);
            });
        });
    }

  private:
    enum class Mode { Read, Write, Describe };
    enum class Empty { Omitted, Kept, Null };
    using Item = std::function<void(size_t, StatusFields&)>;

    StatusFields(Mode mode, const base::Json* in, Style inherited)
        : style(inherited), mode_(mode), in_(in) {}

    StatusFields& next(Empty empty) {
        empty_ = empty;
        return *this;
    }
    // Sets `value` to `read` in the reader only. The writer must not assign, because toJson() passes
    // it a const object that other threads may be reading.
    template <class T>
    void update(T& value, const std::type_identity_t<T>& read) const {
        if (mode_ == Mode::Read) {
            value = read;
        }
    }
    const base::Json& find(const char* name) const;
    void put(const char* name, base::Json value, bool isEmpty);
    void putSchema(const char* name, std::string_view about, const base::Json& schema);
    void inside(const Declaration& declare);
    void nested(const char* name, bool present, std::string_view about, const Declaration& declare);
    void items(const char* name, size_t size, StatusList bounds, std::string_view about,
               const Item& each);

    Mode mode_;
    const base::Json* in_;
    base::Json out_;  // the written value, or the schema
    std::vector<std::string> required_;
    Empty empty_ = Empty::Omitted;
};

template <class T>
concept Declared = requires(T value, StatusFields& f) {
    value.declare(f);
};

template <Declared T>
T fromJson(const base::Json& object) {
    T value{};
    StatusFields::read(object, [&](StatusFields& f) { value.declare(f); });
    return value;
}

template <Declared T>
base::Json toJson(const T& value) {
    return StatusFields::write([&](StatusFields& f) { const_cast<T&>(value).declare(f); });
}

// Parses the `status` of a Kubernetes object. Returns default values if the object has none.
template <Declared T>
T statusIn(const base::Json& resource) {
    const auto* status = base::at(resource, "/status");
    return status == nullptr ? T{} : fromJson<T>(*status);
}

template <Declared T>
base::Json schemaOf() {
    return StatusFields::describe([](StatusFields& f) { T{}.declare(f); });
}

}  // namespace api
