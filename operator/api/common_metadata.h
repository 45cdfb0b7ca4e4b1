// `spec.commonMetadata`: the user's labels and annotations for every object of an application.
#pragma once

#include "api/scalable_app.h"
#include "base/json.h"

namespace api {

// Lists the keys that came from `commonMetadata`, so that they can be removed again:
// {"labels":["team"],"annotations":["owner"]}.
inline constexpr const char* kCommonKeysAnnotation = "scalableapp.dev/common-metadata";

void readCommonMetadata(Fields& spec, CommonMetadata& out);

// Returns the common metadata of a whole resource that the API server has accepted.
CommonMetadata commonMetadataOf(const base::Json& app);

// Adds the entries to `metadata`. An existing key came from a more specific field, and keeps its value.
void addCommonMetadata(const CommonMetadata& common, base::Json& metadata);

// Returns the entries that addCommonMetadata has added to `metadata`, with their present values.
CommonMetadata commonMetadataIn(const base::Json& metadata);

// Undoes addCommonMetadata.
void removeCommonMetadata(base::Json& metadata);

}  // namespace api
