#include "cli/pods/log_filter.h"

#include <array>

#include "base/decimal.h"

namespace cli {

std::optional<int64_t> durationSeconds(std::string_view text) {
    constexpr std::string_view kUnits = "smhd";
    constexpr std::array<int64_t, 4> kSecondsOfUnit{1, 60, 3600, 86400};
    int64_t out = 0;
    while (!text.empty()) {
        const auto end = text.find_first_of(kUnits);
        const auto count = base::wholeNumber<uint32_t>(text.substr(0, end));
        if (!count || end == std::string_view::npos) {
            return std::nullopt;
        }
        out += *count * kSecondsOfUnit.at(kUnits.find(text[end]));
        text.remove_prefix(end + 1);
    }
    return out > 0 && out <= INT32_MAX ? std::optional(out) : std::nullopt;
}

base::Result<LinePattern> LinePattern::compile(const std::string& expression) {
    auto compiled = std::make_unique<regex_t>();
    if (const int error = regcomp(compiled.get(), expression.c_str(), REG_EXTENDED | REG_NOSUB)) {
        std::array<char, 128> why{};
        regerror(error, compiled.get(), why.data(), why.size());
        return base::fail(why.data());
    }
    LinePattern out;
    out.compiled_.reset(compiled.release(), [](regex_t* one) {
        regfree(one);
        delete one;
    });
    return out;
}

bool LinePattern::matches(const std::string& line) const {
    return !compiled_ || regexec(compiled_.get(), line.c_str(), 0, nullptr, 0) == 0;
}

}  // namespace cli
