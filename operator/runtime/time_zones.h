// Finds a time zone by its IANA name, in the system's database (package tzdata). Without that
// database only UTC is known.
//
//   auto zone = runtime::findTimeZone("Europe/Berlin");    // empty: there is no such zone
//
// Thread safety: any thread. Blocking: reads files when a zone is first used.
#pragma once

#include <optional>
#include <string>

#include "base/time_zone.h"

namespace runtime {

// An empty name means UTC. "Local" is unknown, because it would depend on the machine.
std::optional<base::TimeZone> findTimeZone(const std::string& name);

}  // namespace runtime
