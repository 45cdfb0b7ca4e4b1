// `spec.commonMetadata`: the user's labels and annotations for every object of an application.
//
//   api::addCommonMetadata(app.commonMetadata, pod["metadata"]);
//
// Thread safety: pure functions.
#pragma once

#include "api/scalable_app.h"
#include "base/json.h"

namespace api {

// Lists the keys that came from `commonMetadata`, so that they can be removed again:
// {"labels":["team"],"annotations":["owner"]}.
inline constexpr const char* kCommonKeysAnnotation = "scalableapp.dev/common-metadata";

void readCommonMetadata(Fields& spec, CommonMetadata& out);

// Of a whole resource that the API server has accepted.
CommonMetadata commonMetadataOf(const base::Json& app);

// A key that `metadata` already has keeps its value, because it came from a more specific field.
void addCommonMetadata(const CommonMetadata& common, base::Json& metadata);

// What addCommonMetadata has added to `metadata`, with the present values.
CommonMetadata commonMetadataIn(const base::Json& metadata);

// Undoes addCommonMetadata.
void removeCommonMetadata(base::Json& metadata);

}  // namespace api
