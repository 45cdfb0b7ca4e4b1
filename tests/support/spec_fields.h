// Lists every field of a ScalableApp's spec from the schema, with two valid values each. A test
// that iterates over the list covers new fields automatically.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <vector>

#include "base/json.h"

namespace test {

struct SpecField {
    std::string path;                   // "web.env[].valueFrom.secretKeyRef.key"
    std::array<base::Json, 2> specs;    // Two whole specs that differ only in this field.
    std::optional<base::Json> without;  // The spec without the field, unless it is required.
    // Whether specs[0] has the schema's default, and so must be equivalent to `without`.
    bool beginsWithDefault = false;
};

// Whether the field belongs to a data tier or its users, whose children wait for running servers.
bool isOfDataTier(const SpecField& field);

// Whether the field's effect depends on the brokers' responses, as declarations and worker counts
// do. tests/plan/queue and tests/plan/workers simulate those responses.
bool countsWithAnswersOnly(const SpecField& field);

// Whether the field affects a migration's Job, which is unchanged until it fails or cannot start.
bool isOfRunningJob(const SpecField& field);

// Whether changing the field must change a child object. That is not so for `management`, which
// only decides whether there are children, or for fields that are only exported.
bool isAboutChildren(const SpecField& field);

// Returns the spec's schema from the CRD in `folder`. Throws if there is none.
base::Json specSchema(const std::string& folder);

std::vector<SpecField> specFields(const base::Json& schema);

}  // namespace test
