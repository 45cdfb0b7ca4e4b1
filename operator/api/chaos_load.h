// The fields of `spec.load` of a chaos experiment.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "api/chaos.h"

namespace api {

void readLoad(Fields& spec, ChaosLoad& out);

// These declare fields that the load shares with the steps of a journey.
void readLoadHeader(Fields& item, std::map<std::string, std::string>& out);
void readExpectedStatus(Fields& from, std::optional<int64_t>& out, std::string_view about);

}  // namespace api
