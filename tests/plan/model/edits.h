// Random edits of a spec, drawn from the schema.
//
//   const Edits edits(test::specSchema(CRDS));
//   const Edit edit = edits.draw(spec, edits.drawSections(random), random);
//   if (const auto next = edit.apply(spec)) { ... }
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
    // Empty: an API server would refuse it for this spec, or it changes nothing.
    std::function<std::optional<base::Json>(const base::Json& spec)> apply;
};

Edit editByPatch(const std::string& mergePatch);

Edit drawImage(std::mt19937& random);

// So many seeds in a row try every field between them.
inline constexpr uint32_t kSeedsForAllFields = 12;

class Edits {
  public:
    explicit Edits(const base::Json& schema);

    // A walk keeps to a few sections of the spec, so that their edits meet often.
    std::vector<std::string> drawSections(std::mt19937& random) const;
    // It applies to `spec`, and refers to this object.
    Edit draw(const base::Json& spec, const std::vector<std::string>& sections,
              std::mt19937& random) const;

    // The fields that the walk of this seed has to change: neighbours in the schema.
    std::vector<const test::SpecField*> shareOf(uint32_t seed) const;
    // Empty: no value of the field fits `spec`.
    std::optional<Edit> drawChange(const base::Json& spec, const test::SpecField& field,
                                   std::mt19937& random) const;
    // Another value for a field that `spec` has. Empty: none was found.
    std::optional<Edit> drawNewValue(const base::Json& spec, std::mt19937& random) const;
    std::set<std::string> changedFields(const base::Json& from, const base::Json& to) const;
    // Those that are set in both.
    std::set<std::string> fieldsWithNewValue(const base::Json& from, const base::Json& to) const;

    // Whether the schema's rules about the previous value allow it.
    bool allowsChange(const base::Json& from, const base::Json& to) const;
    // Without those that the model leaves out.
    const std::vector<test::SpecField>& fields() const { return fields_; }

  private:
    struct Transition {
        std::string within;  // it applies if both specs have this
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
    // By section. The fields at the top of the spec share the section "".
    std::map<std::string, std::vector<size_t>> sections_;
};

}  // namespace model_test
