// The field `tolerations` of the overrides of a tier, and of the pods of a chaos run.
#pragma once

#include <vector>

#include "api/pod_fields.h"

namespace api {

void readTolerations(Fields& overrides, std::vector<Toleration>& out);

}  // namespace api
