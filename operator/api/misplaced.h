// Hints for fields that users put where a Deployment, an Ingress or another chart has them.
//
//   api::whereItBelongs("spec.web.imagePullSecrets");   // "it is `web.overrides.imagePullSecrets`"
#pragma once

#include <string>

#include "base/json.h"

namespace api {

// Returns where the field at `path` belongs, or an empty string if that is unknown.
std::string whereItBelongs(const std::string& path);

// Returns advice for a user who wrote a map where `field` takes a list of names and values. Returns
// "" for any other field. The advice omits the values, which may be secret.
std::string listForMap(const std::string& field, const base::Json& map);

}  // namespace api
