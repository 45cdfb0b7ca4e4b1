// Resolves redirects and links, and checks whether a journey's step accepts their targets.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "api/chaos_journey.h"

namespace chaos::probe {

bool isRedirect(unsigned status);

// Returns the path and query of a URL or an absolute path. The host is dropped, because the probe
// visits only one site. A relative link is resolved against `from`, a request's path, if that is
// given. Returns nullopt for any other link, or one with characters that a request cannot have.
std::optional<std::string> targetOfLink(std::string_view link, std::string_view from = {});

// Whether a redirect from the path `from` to `location` has a target that begins with `expected`, a
// URL or a path. If `expected` is "/", only the home page matches.
bool leadsTo(const std::string& location, const std::string& from, const std::string& expected);

// Whether the step's redirect to `location` sends the visitor back to the journey's login form.
bool leadsToLogin(const std::string& location, const std::string& from,
                  const api::ChaosJourney& journey, const api::JourneyStep& step);

}  // namespace chaos::probe
