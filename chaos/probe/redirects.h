// Where a response leads, and whether a journey's step accepts that. Thread safety: pure functions.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "api/chaos_journey.h"

namespace chaos::probe {

bool isRedirect(unsigned status);

// The path and query of a URL or an absolute path. The host is dropped, because the probe visits one
// site only. With `from`, the path of a request, the link may also be relative. Empty: it is none of
// these, or has characters that do not belong in a request.
std::optional<std::string> targetOfLink(std::string_view link, std::string_view from = {});

// `expected` is the beginning of a URL or of a path. A lone "/" is the home page.
bool leadsTo(const std::string& location, const std::string& from, const std::string& expected);

// Whether the step's redirect to `location` sends the visitor back to the journey's login form.
bool leadsToLogin(const std::string& location, const std::string& from,
                  const api::ChaosJourney& journey, const api::JourneyStep& step);

}  // namespace chaos::probe
