// Finds a time zone by its IANA name, such as "Europe/Berlin", in the system's tzdata. Without
// tzdata, only UTC is known. Thread-safe. The first use of a zone reads files.
#pragma once

#include <optional>
#include <string>

#include "base/time_zone.h"

namespace runtime {

// Returns nullopt for an unknown zone. "" means UTC. "Local" is rejected, as it depends on the
// machine.
std::optional<base::TimeZone> findTimeZone(const std::string& name);

}  // namespace runtime
