// Random edits of a spec, drawn from the schema.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <random>
#include <set>
#include <string>
#include <vector>

#include "base/json.h"
#include "support/spec_fields.h"

namespace model_test {

struct Edit {
    // Returns the edited spec, or nothing if the edit is a no-op or an API server would reject it.
    std::function<std::optional<base::Json>(const base::Json& spec)> apply;
};

Edit editByPatch(const std::string& mergePatch);

Edit drawImage(std::mt19937& random);

// This many consecutive seeds together cover every field.
inline constexpr uint32_t kSeedsForAllFields = 12;

class Edits {
  public:
    explicit Edits(const base::Json& schema);

    // Picks a few sections of the spec for one walk, so that its edits often interact.
    std::vector<std::string> drawSections(std::mt19937& random) const;
    // Returns an edit that is valid for `spec`. The edit holds a reference to this object.
    Edit draw(const base::Json& spec, const std::vector<std::string>& sections,
              std::mt19937& random) const;

    // Returns the fields that this seed's walk must change. They are adjacent in the schema.
    std::vector<const test::SpecField*> shareOf(uint32_t seed) const;
    // Returns an edit of `field`, or nothing if none of its values fits `spec`.
    std::optional<Edit> drawChange(const base::Json& spec, const test::SpecField& field,
                                   std::mt19937& random) const;
    // Returns an edit that changes a field which `spec` already sets, or nothing if none is found.
    std::optional<Edit> drawNewValue(const base::Json& spec, std::mt19937& random) const;
    std::set<std::string> changedFields(const base::Json& from, const base::Json& to) const;
    // Returns the changed fields that are set in both specs.
    std::set<std::string> fieldsWithNewValue(const base::Json& from, const base::Json& to) const;

    // Whether the schema's transition rules allow the change.
    bool allowsChange(const base::Json& from, const base::Json& to) const;
    // Returns the spec's fields, except those that the model does not cover.
    const std::vector<test::SpecField>& fields() const { return fields_; }

  private:
    struct Transition {
        std::string within;  // The rule applies only if both specs have this field.
        std::string pointer;
        bool mayGrow = false;
        base::Json byDefault;
    };

    void readSchema(const base::Json& schema, const std::string& pointer);
    Edit drawAny(const base::Json& spec, const std::string& section, std::mt19937& random) const;
    Edit setting(const test::SpecField& field, std::mt19937& random) const;
    Edit removing(const std::string& path) const;
    const test::SpecField& fieldBelow(const std::string& path, std::mt19937& random) const;
    std::optional<base::Json> ifValid(const base::Json& from, base::Json to) const;

    std::vector<test::SpecField> fields_;
    std::vector<std::string> pointers_;  // of the fields
    std::vector<Transition> transitions_;
    // By section: the objects that switch a tier or a feature on, such as "database.pooler".
    std::map<std::string, std::vector<std::string>> switches_;
    // Field indexes by section. The top-level fields of the spec share the section "".
    std::map<std::string, std::vector<size_t>> sections_;
};

}  // namespace model_test
