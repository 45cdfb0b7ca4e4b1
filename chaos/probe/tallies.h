// The keys of Second::tallies that are neither a journey nor a step. No name contains a colon.
#pragma once

#include <string>

namespace chaos::probe {

// Redirects that counted as successes, although nothing checked where they lead.
inline constexpr const char* kUncheckedRedirects = ":redirects";

// Requests whose connection was closed, or that got a 502, after the server had worked on them.
inline constexpr const char* kCutOff = ":cutOff";

// Requests that the site rejected although their session had worked before.
inline constexpr const char* kLostSessions = ":lostSessions";

// Slow requests that later ones have overtaken (pile_up.h).
inline constexpr const char* kPiledUp = ":piledUp";

// Returns the tally key for logins that the site rejected while it accepted other sessions.
inline std::string rejectedLoginsOf(const std::string& journey) {
    return journey + ":rejectedLogins";
}

// Returns the tally key for journeys that began with a session that another journey was using.
inline std::string sharedSessionsOf(const std::string& journey) {
    return journey + ":shared";
}

}  // namespace chaos::probe
