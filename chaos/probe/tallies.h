// The keys of special counters in Second::tallies. Each contains a colon, so it cannot clash with
// the name of a journey (a scripted visit to the site) or of one of its steps.
#pragma once

#include <string>

namespace chaos::probe {

// Redirects that counted as successes, although nothing checked where they lead.
inline constexpr const char* kUncheckedRedirects = ":redirects";

// Requests whose connection was closed, or that got a 502, after the server had worked on them.
inline constexpr const char* kCutOff = ":cutOff";

// Requests that the site rejected although their session had worked before.
inline constexpr const char* kLostSessions = ":lostSessions";

// Slow requests that finished after later ones, a sign of a cache stampede (pile_up.h).
inline constexpr const char* kPiledUp = ":piledUp";

// Returns the counter key for logins that the site rejected while it accepted other sessions.
inline std::string rejectedLoginsOf(const std::string& journey) {
    return journey + ":rejectedLogins";
}

// Returns the counter key for visits that began with a session that another visit was still using.
inline std::string sharedSessionsOf(const std::string& journey) {
    return journey + ":shared";
}

}  // namespace chaos::probe
