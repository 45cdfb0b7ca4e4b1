// The keys of Second::tallies that are neither a journey nor a step. No name contains a colon.
#pragma once

#include <string>

namespace chaos::probe {

// Redirects that counted as successes, although nothing checked where they lead.
inline constexpr const char* kUncheckedRedirects = ":redirects";

// Journeys that began with a session which another journey was using.
inline std::string sharedSessionsOf(const std::string& journey) {
    return journey + ":shared";
}

}  // namespace chaos::probe
