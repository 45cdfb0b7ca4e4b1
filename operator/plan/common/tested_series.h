// The HAProxy and nginx release series (such as "3.2") that are tested, and a warning for others.
#pragma once

#include <array>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "plan/common/image_tag.h"
#include "plan/tier.h"

namespace plan {

// Both lists are sorted oldest first. tests/plan/CMakeLists.txt reads these two lines, and defines
// a test for each series.
inline constexpr std::array<std::string_view, 4> kHaproxySeries{"2.6", "3.0", "3.2", "3.4"};
inline constexpr std::array<std::string_view, 3> kNginxSeries{"1.22", "1.26", "1.30"};

// Returns `reported`, the version that the running proxy gave. If there is none, returns the
// version in the pod's image tag, provided that the image is named after `program`.
Version proxyVersion(const base::Json& pod, std::string_view program, std::string_view reported);

// Returns a warning for an untested series, and nothing for a tested or unknown one.
std::optional<Warning> untestedSeriesWarning(const std::string& tier, const std::string& program,
                                             const Version& version,
                                             std::span<const std::string_view> tested);

}  // namespace plan
