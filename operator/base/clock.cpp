#include "base/clock.h"

#include <algorithm>
#include <format>
#include <optional>

namespace base {
namespace {

class SystemClock final : public Clock {
  public:
    SteadyTime steady() const override { return std::chrono::steady_clock::now(); }
    WallTime wall() const override { return std::chrono::system_clock::now(); }
};

// Whether the text starts with `form`, in which 0 stands for any digit.
bool startsWithForm(std::string_view text, std::string_view form) {
    return std::ranges::equal(text.substr(0, form.size()), form, [](char c, char wanted) {
        return wanted == '0' ? c >= '0' && c <= '9' : c == wanted;
    });
}

// Returns the number at `at`, where startsWithForm() has found two digits.
int twoDigits(std::string_view text, size_t at) {
    return (text[at] - '0') * 10 + (text[at + 1] - '0');
}

// Parses "Z", "+02:00" or "-02:00".
std::optional<std::chrono::minutes> parseUtcOffset(std::string_view text) {
    if (text == "Z") {
        return std::chrono::minutes(0);
    }
    if (text.size() != 6 || !(startsWithForm(text, "+00:00") || startsWithForm(text, "-00:00")) ||
        twoDigits(text, 1) >= 24 || twoDigits(text, 4) >= 60) {
        return std::nullopt;
    }
    const std::chrono::minutes offset(twoDigits(text, 1) * 60 + twoDigits(text, 4));
    return text.front() == '-' ? -offset : offset;
}

}  // namespace

const Clock& systemClock() {
    static const SystemClock clock;
    return clock;
}

std::string formatTime(WallTime time) {
    return std::format("{:%FT%TZ}", std::chrono::floor<std::chrono::seconds>(time));
}

std::string formatMicroTime(WallTime time) {
    return std::format("{:%FT%TZ}", std::chrono::floor<std::chrono::microseconds>(time));
}

// std::chrono::parse and absl::ParseTime take over ten times as long, and this is a hot path.
bool parseTime(std::string_view text, WallTime& time) {
    namespace ch = std::chrono;
    constexpr std::string_view kForm = "0000-00-00T00:00:00";
    if (!startsWithForm(text, kForm)) {
        return false;
    }
    const auto date = ch::year(twoDigits(text, 0) * 100 + twoDigits(text, 2)) / twoDigits(text, 5) /
                      twoDigits(text, 8);
    const int hour = twoDigits(text, 11);
    const int minute = twoDigits(text, 14);
    const int second = twoDigits(text, 17);
    text.remove_prefix(kForm.size());
    ch::nanoseconds fraction{0};
    if (startsWithForm(text, ".0")) {
        text.remove_prefix(1);
        for (ch::nanoseconds unit = ch::milliseconds(100); startsWithForm(text, "0"); unit /= 10) {
            fraction += (text.front() - '0') * unit;
            text.remove_prefix(1);
        }
    }
    const auto offset = parseUtcOffset(text);
    if (!offset || !date.ok() || hour >= 24 || minute >= 60 || second >= 60) {
        return false;
    }
    const ch::sys_seconds whole =
        ch::sys_days(date) + ch::hours(hour) + ch::minutes(minute) + ch::seconds(second) - *offset;
    // 64 bits of nanoseconds hold little more.
    constexpr auto kFirst = ch::sys_days(ch::year(1678) / 1 / 1);
    constexpr auto kEnd = ch::sys_days(ch::year(2262) / 1 / 1);
    if (whole < kFirst || whole >= kEnd) {
        return false;
    }
    time = whole + ch::duration_cast<WallTime::duration>(fraction);
    return true;
}

std::string formatAge(std::chrono::seconds age) {
    constexpr long long kHour = 3600;
    long long s = std::max<long long>(age.count(), 0);
    auto unit = [](long long n, const char* name) { return std::to_string(n) + name; };
    auto pair = [&](long long big, const char* b, long long small, const char* n) {
        return unit(big, b) + (small > 0 ? unit(small, n) : "");
    };
    if (s < 120) {
        return unit(s, "s");
    }
    if (s < 600) {
        return pair(s / 60, "m", s % 60, "s");
    }
    if (s < 3 * kHour) {
        return unit(s / 60, "m");
    }
    if (s < 8 * kHour) {
        return pair(s / kHour, "h", s % kHour / 60, "m");
    }
    if (s < 48 * kHour) {
        return unit(s / kHour, "h");
    }
    return unit(s / (24 * kHour), "d");
}

double secondsBetween(WallTime from, WallTime to) {
    using Seconds = std::chrono::duration<double>;
    return Seconds(Seconds(to.time_since_epoch()) - Seconds(from.time_since_epoch())).count();
}

}  // namespace base
