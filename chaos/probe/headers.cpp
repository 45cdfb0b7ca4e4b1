#include "chaos/probe/headers.h"

#include <algorithm>
#include <cctype>

#include "base/text.h"

namespace chaos::probe {
namespace {

bool isHeaderName(const std::string& name) {
    return !name.empty() && std::ranges::all_of(name, [](unsigned char c) {
        return std::isalnum(c) != 0 || c == '-' || c == '_';
    });
}

bool framesTheRequest(const std::string& name) {
    const auto lower = base::lowerCase(name);
    return lower == "connection" || lower == "content-length" || lower == "transfer-encoding";
}

}  // namespace

base::Result<Headers> parseHeaders(const std::vector<std::string>& lines) {
    Headers out;
    for (const auto& line : lines) {
        const auto colon = line.find(':');
        const auto name = line.substr(0, colon);
        if (colon == std::string::npos || !isHeaderName(name)) {
            return base::fail("must be NAME: VALUE, such as \"Host: shop.example.com\"");
        }
        if (framesTheRequest(name)) {
            return base::fail(name + ": the probe manages this header; remove it");
        }
        if (std::ranges::any_of(line, [](unsigned char c) { return std::iscntrl(c) != 0; })) {
            return base::fail(name + ": the value may not contain control characters");
        }
        out[name] = line.substr(std::min(line.find_first_not_of(' ', colon + 1), line.size()));
    }
    return out;
}

}  // namespace chaos::probe
