// Parses and validates `database.parameters` as PostgreSQL does. The operator checks them first,
// because Patroni drops an invalid value, clamps one that is out of range, and reports both only in
// its log.
#pragma once

#include <optional>
#include <string>

#include "api/pod_fields.h"
#include "plan/root_cause.h"

namespace plan {

// Returns how to correct an invalid value, or "" if the value is valid. Time zones are checked only
// for their form, because only the PostgreSQL server knows which ones exist.
std::string parameterRemedy(const api::NameValue& parameter);

Cause invalidParameter(const api::NameValue& parameter, const std::string& remedy);

// Returns the parameter's number, in bytes or milliseconds if it has a unit. Returns nothing if the
// value is not a number.
std::optional<double> parameterAmount(const api::NameValue& parameter);

}  // namespace plan
