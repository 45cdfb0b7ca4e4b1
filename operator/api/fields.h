// Reads one JSON object field by field and remembers what is wrong with it, in the words of the API
// server: "spec.web.port: Invalid value: 0: must be between 1 and 65535".
//
//   void readWeb(api::Fields& from, Web& out) {
//       from.integer("port", out.port, 1, 65535, "The port that the application listens on.");
//   }
//   api::Problem problem;
//   api::Fields web(spec["web"], "spec.web", problem);
//   readWeb(web, out);
//   web.end();                                     // refuses what nobody asked for
//   if (problem.found()) { return base::fail(problem.text()); }
//
// The same functions describe the fields: crds/ and docs/fields.md are made from them. What `out`
// has before it is read is the default.
//
//   base::Json schema = api::describe([](api::Fields& from) { Web web; readWeb(from, web); }, problem);
//
// So they may not depend on what is there: every field is asked for each time, and an object or an
// item of a list is entered once although there is none. Thread safety: as for a plain value. It
// refers to the object and the problem: both must outlive it.
#pragma once

#include <any>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "api/description.h"
#include "api/traits.h"
#include "base/json.h"
#include "base/text.h"

namespace api {

struct Problem {
    std::vector<std::string> all;  // each is one line
    bool sound = true;             // every field by itself: only rules across them are broken
    bool refuseUnknown = true;
    // The API server has checked it by the same fields and rules. Only numbers that would make no
    // sense at all are problems: nothing may be done less than once.
    bool trusting = false;

    bool found() const { return !all.empty(); }
    void add(const std::string& what, bool ofOneField = true);
    // A line for each.
    std::string text() const;
};

// The words of an enum with their values, as people write them.
template <class Value>
using Words = std::vector<std::pair<const char*, Value>>;

// One pass of the declarations over a parsed value (selection.h).
struct Walk {
    // `List` collects the declarations, `Write` produces JSON, and `Restore` assigns the values that
    // `Save` took from another object.
    enum class Mode { List, Write, Save, Restore };
    struct Step {
        const Field* field = nullptr;  // Null if the walk skips the field.
        bool isSelected = false;       // False if only members of the field are selected.
    };
    using Reached = std::map<std::string, Step>;

    Mode mode = Mode::List;
    const Reached* reached = nullptr;
    std::deque<Field> listed = {};
    std::map<const Field*, std::any> saved = {};
};

class Fields {
  public:
    // Anything but an object is a problem, and reads as an empty one.
    Fields(const base::Json& object, std::string path, Problem& problem);
    // Describes instead: no field is there, and what is asked for is written down.
    Fields(Description& description, Problem& problem);
    // Walks over the members of `parent` instead of reading. No field is present.
    Fields(Walk& walk, const Field& parent, Problem& problem);

    // These set the traits of the next field that is declared. Call `with` first.
    Fields& with(Traits traits);
    Fields& naming(Names names) {
        nextTraits().names = names;
        return *this;
    }
    Fields& alwaysWritten() {
        nextTraits().alwaysWritten = true;
        return *this;
    }
    // Returns the traits of a member that declares none.
    Traits inherited() const;

    // In a walk, the value is already parsed, so a declaration must not reset or derive anything.
    bool walks() const { return walk_ != nullptr; }
    bool writes() const { return walks() && walk_->mode == Walk::Mode::Write; }
    base::Json takeWritten() { return std::move(written_); }

    // Null: the field is absent (an explicit null counts as absent, as in the API server).
    const base::Json* find(const char* name);
    // Before the field itself is read.
    const base::Json* require(const char* name, const char* remedy);

    // `about`: a sentence for people. With an empty one the field is not described.
    void text(const char* name, std::string& out, TextBounds bounds, std::string_view about);
    void text(const char* name, std::optional<std::string>& out, TextBounds bounds,
              std::string_view about);
    void requiredText(const char* name, std::string& out, TextBounds bounds, const char* remedy,
                      std::string_view about);
    void integer(const char* name, int64_t& out, int64_t least, int64_t most,
                 std::string_view about);
    void integer(const char* name, std::optional<int64_t>& out, int64_t least, int64_t most,
                 std::string_view about);
    void boolean(const char* name, bool& out, std::string_view about);
    // False if omitted, but without a default that the API server would add to stored objects.
    void flag(const char* name, bool& out, std::string_view about);
    void oneOf(const char* name, std::string& out, const std::vector<std::string>& values,
               std::string_view about);
    // With a value for each word. Nothing: it may be left out, and then means neither of them.
    template <class Value>
    void oneOf(const char* name, std::optional<Value>& out,
               const Words<std::type_identity_t<Value>>& words, std::string_view about);
    template <class Value>
    requires std::is_enum_v<Value> || std::is_same_v<Value, bool>
    void oneOf(const char* name, Value& out, const Words<std::type_identity_t<Value>>& words,
               std::string_view about);
    void texts(const char* name, std::vector<std::string>& out, size_t maxItems, size_t maxLength,
               std::string_view about);
    // Some of these words, each once.
    void words(const char* name, std::vector<std::string>& out,
               const std::vector<std::string>& values, std::string_view about);
    void textMap(const char* name, std::map<std::string, std::string>& out, size_t maxProperties,
                 size_t maxLength, std::string_view about);
    // An object, as itself or as JSON text; `out` is the text.
    void jsonObject(const char* name, std::string& out, size_t maxLength, std::string_view about);
    // By resource name, as written: {"cpu": "100m"}.
    void quantities(const char* name, std::map<std::string, std::string>& out,
                    std::string_view about);
    // Calls `read` with each object of a list and its path.
    void list(const char* name, ListBounds bounds, std::string_view about,
              const std::function<void(Fields&)>& read);
    // Calls `read` when the field is there.
    void object(const char* name, std::string_view about, const std::function<void(Fields&)>& read,
                Absent absent = Absent::Missing);
    // These two also create the item or the object, and so a walk can visit existing ones.
    template <class Item>
    void list(const char* name, std::vector<Item>& out, ListBounds bounds, std::string_view about,
              const std::function<void(Fields&, std::type_identity_t<Item>&)>& read);
    template <class Value>
    void object(const char* name, std::optional<Value>& out, std::string_view about,
                const std::function<void(Fields&, std::type_identity_t<Value>&)>& read);

    // A rule across fields: a problem when it does not hold. Only asked as long as every field is
    // sound, as in the API server: one that is missing would break rules that nobody has broken.
    void rule(bool holds, const std::string& message, const Cel& cel);
    // A rule that only the API server can check, because it is about a change, or that is checked
    // here in other words.
    void serverRule(const std::string& message, const Cel& cel);
    // The texts of a list that has been read must differ.
    void different(const char* name, const std::vector<std::string>& texts);

    // Refuses fields that nothing above asked for.
    void end();

    std::string pathOf(const std::string& name) const;
    const std::string& path() const { return path_; }
    Problem& problem() { return problem_; }

  private:
    Traits& nextTraits();
    // Consumes the traits of the next field, and returns its part in the walk.
    Walk::Step step(const char* name);
    // Saves or restores a selected value. Returns true if the caller has to list or write the field.
    template <class Value>
    bool visit(Walk::Step at, Value& value);
    template <class Value>
    void walkValue(const char* name, Value& value);
    void writeValue(const char* name, const Field& field, base::Json value);
    void walkObject(const char* name, const Field& field, const std::function<void(Fields&)>& read);
    void walkItems(const char* name, Field list, size_t count,
                   const std::function<void(Fields&, size_t)>& read);

    // How the problem of a required field that is absent begins.
    std::string missing(const std::string& name) const;
    // Every item of a list with its path, once the list itself is sound.
    void items(const char* name, size_t maxItems,
               const std::function<void(const base::Json&, const std::string&)>& each);
    void invalid(const std::string& path, const base::Json& value, const std::string& remedy);
    bool isOneOf(const std::string& path, const base::Json& value,
                 const std::vector<std::string>& values);
    bool textWithin(const std::string& path, const base::Json& value, TextBounds bounds);
    // An item whose key another one has already.
    void refuseTwice(const char* key, std::set<std::string>& seen);
    // Whether this is to be written down.
    bool describes(std::string_view about) const {
        return description_ != nullptr && !about.empty();
    }

    const base::Json& object_;
    std::string path_;
    Problem& problem_;
    Description* description_ = nullptr;
    std::vector<std::string> known_;
    Walk* walk_ = nullptr;
    Traits parent_;
    bool isWritable_ = true;
    std::optional<Traits> next_;
    base::Json written_;
};

// The schema of the object that `read` reads. Problems are mistakes in the description itself.
base::Json describe(const std::function<void(Fields&)>& read, Problem& problem);

// The one of `candidates` that was probably meant; empty: none is close.
std::string didYouMean(const std::string& text, const std::vector<std::string>& candidates);

template <class Value>
void Fields::oneOf(const char* name, std::optional<Value>& out,
                   const Words<std::type_identity_t<Value>>& words, std::string_view about) {
    std::vector<std::string> all;
    std::string word;
    for (const auto& [text, value] : words) {
        all.emplace_back(text);
        word = out == value ? text : word;
    }
    oneOf(name, word, all, about);
    if (walks()) {
        out.reset();
    }
    for (const auto& [text, value] : words) {
        if (word == text) {
            out = value;
        }
    }
}

template <class Value>
requires std::is_enum_v<Value> || std::is_same_v<Value, bool>
void Fields::oneOf(const char* name, Value& out, const Words<std::type_identity_t<Value>>& words,
                   std::string_view about) {
    std::optional<Value> value = out;
    oneOf(name, value, words, about);
    out = value.value_or(out);
}

template <class Value>
bool Fields::visit(Walk::Step at, Value& value) {
    if (at.isSelected && walk_->mode == Walk::Mode::Save) {
        walk_->saved[at.field] = value;
    } else if (at.isSelected && walk_->mode == Walk::Mode::Restore) {
        value = std::any_cast<Value>(std::move(walk_->saved.at(at.field)));
    }
    return at.field != nullptr && (walk_->mode == Walk::Mode::List || writes());
}

template <class Item>
void Fields::list(const char* name, std::vector<Item>& out, ListBounds bounds,
                  std::string_view about,
                  const std::function<void(Fields&, std::type_identity_t<Item>&)>& read) {
    if (!walks()) {
        list(name, bounds, about, [&](Fields& item) { read(item, out.emplace_back()); });
    } else if (const auto at = step(name); visit(at, out)) {
        if (!writes()) {
            out.resize(1);
        }
        walkItems(name, *at.field, out.size(), [&](Fields& item, size_t i) { read(item, out[i]); });
    }
}

template <class Value>
void Fields::object(const char* name, std::optional<Value>& out, std::string_view about,
                    const std::function<void(Fields&, std::type_identity_t<Value>&)>& read) {
    if (!walks()) {
        object(name, about, [&](Fields& from) { read(from, out.emplace()); });
    } else if (const auto at = step(name); visit(at, out) && (out || !writes())) {
        walkObject(name, *at.field, [&](Fields& from) { read(from, out ? *out : out.emplace()); });
    }
}

}  // namespace api
