// Values of `database.parameters`, read as PostgreSQL reads them.
//
// Patroni drops a value that it cannot parse, clamps one that is out of range, and says so only in
// its log. So the operator checks them first. Thread safety: pure functions.
#pragma once

#include <optional>
#include <string>

#include "api/pod_fields.h"
#include "plan/root_cause.h"

namespace plan {

// What to write instead; empty when the value is valid. Only a member knows the time zones.
std::string parameterRemedy(const api::NameValue& parameter);

Cause invalidParameter(const api::NameValue& parameter, const std::string& remedy);

// A number in bytes or milliseconds, where its parameter has a unit. Empty when it is no number.
std::optional<double> parameterAmount(const api::NameValue& parameter);

}  // namespace plan
