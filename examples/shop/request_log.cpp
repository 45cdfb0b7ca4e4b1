#include "shop/request_log.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <ctime>
#include <iostream>

#include "shop/json.h"

namespace shop {

std::string_view checkedRequestId(std::string_view header) {
    const bool valid =
        header.size() >= 8 && header.size() <= 64 && std::ranges::all_of(header, [](char c) {
            return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '.' || c == '_' ||
                   c == '-';
        });
    return valid ? header : std::string_view();
}

void logRequest(std::string_view id, std::string_view message, const std::string& fields) {
    if (id.empty()) {
        return;
    }
    const std::time_t now = std::time(nullptr);
    std::tm parts{};
    std::array<char, 32> time{};
    const auto length = std::strftime(time.data(), time.size(), "%FT%TZ", gmtime_r(&now, &parts));
    // The line is written in one call, so that the output of several threads does not interleave.
    std::cout << "{\"time\":" + jsonText(std::string_view(time.data(), length)) +
                     ",\"requestId\":" + jsonText(id) + ",\"message\":" + jsonText(message) +
                     fields + "}\n"
              << std::flush;
}

}  // namespace shop
