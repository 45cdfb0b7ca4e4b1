// The members of `storage`, for a tier that declares its own transition rules. Other tiers use
// readStorage() of pod_fields.h.
#pragma once

#include "api/fields.h"
#include "api/pod_fields.h"

namespace api {

inline constexpr const char* kSizeOnlyGrows =
    "`sizeGiB` may not become smaller: volumes only grow; set at least the size that it had";
inline constexpr const char* kClassIsFixed =
    "`storageClassName` may not change: volumes stay where they are; set the class that it had";

void readStorageFields(Fields& from, Storage& out);

}  // namespace api
