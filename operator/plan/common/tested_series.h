// The series of HAProxy and nginx on which the proxies' tests run, and the warning for any other.
//
// Thread safety: pure functions.
#pragma once

#include <array>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "plan/common/image_tag.h"
#include "plan/tier.h"

namespace plan {

// Oldest first. tests/plan/CMakeLists.txt reads these two lines, and has a test for each series.
inline constexpr std::array<std::string_view, 4> kHaproxySeries{"2.6", "3.0", "3.2", "3.4"};
inline constexpr std::array<std::string_view, 3> kNginxSeries{"1.22", "1.26", "1.30"};

// The version that a proxy has reported, or else the one in the tag of its image, if that is an
// image of `program`.
Version proxyVersion(const base::Json& pod, std::string_view program, std::string_view reported);

// Empty for a tested series, and for a version that is not known.
std::optional<Warning> untestedSeriesWarning(const std::string& tier, const std::string& program,
                                             const Version& version,
                                             std::span<const std::string_view> tested);

}  // namespace plan
