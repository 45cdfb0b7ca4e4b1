// The few validation rules of the API server that the operator can violate. Each function returns
// the error response, or nothing if the object is valid.
#pragma once

#include <optional>

#include "apiserver/target.h"
#include "base/json.h"

namespace test {

std::optional<kube::HttpResponse> validateCreate(const Target& target, const base::Json& object);
std::optional<kube::HttpResponse> validateUpdate(const Target& target, const base::Json& object,
                                                 const base::Json& live);
std::optional<kube::HttpResponse> validateApply(const Target& target, const base::Json& intent);

}  // namespace test
