#include "plan/common/tested_series.h"

#include <algorithm>

#include "api/pod.h"

namespace plan {

Version proxyVersion(const base::Json& pod, std::string_view program, std::string_view reported) {
    if (auto version = versionIn(reported); !version.empty()) {
        return version;
    }
    const auto tag = imageTagOf(base::viewAt(api::mainContainer(pod), "/image"));
    return tag.program == program ? tag.version : Version();
}

std::optional<Warning> untestedSeriesWarning(const std::string& tier, const std::string& program,
                                             const Version& version,
                                             std::span<const std::string_view> tested) {
    const auto series = seriesText(version);
    if (series.empty() || std::ranges::find(tested, series) != tested.end()) {
        return std::nullopt;
    }
    std::string choices;
    for (const auto& one : tested) {
        choices += choices.empty() ? "" : (one == tested.back() ? " or " : ", ");
        choices += one;
    }
    return Warning{.reason = "UntestedVersion",
                   .message = "this operator was not tested with " + program + " " + series +
                              ": set `" + tier + ".image` to an image of " + choices};
}

}  // namespace plan
