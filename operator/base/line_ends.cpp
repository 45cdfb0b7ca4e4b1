#include "base/line_ends.h"

#include <string_view>

namespace base {
namespace {

// Encodes the character `ascii` in the encoding of `text`: UTF-8, UTF-16 or UTF-32. As in YAML 1.2,
// section 5.2, the byte order mark or the zero bytes of the first character show the encoding.
std::string encodedLike(std::string_view text, char ascii) {
    const auto isZero = [&](size_t index) { return index < text.size() && text[index] == '\0'; };
    if (isZero(0) || text.starts_with("\xfe\xff")) {
        return std::string(isZero(1) ? 3 : 1, '\0') + ascii;
    }
    if (isZero(1) || text.starts_with("\xff\xfe")) {
        return ascii + std::string(isZero(2) && isZero(3) ? 3 : 1, '\0');
    }
    return {ascii};
}

}  // namespace

std::string withoutBareCarriageReturns(std::string text) {
    const std::string carriageReturn = encodedLike(text, '\r');
    const std::string lineFeed = encodedLike(text, '\n');
    const size_t width = lineFeed.size();
    for (size_t found = text.find(carriageReturn); found != std::string::npos;
         found = text.find(carriageReturn, found + 1)) {
        if (found % width == 0 && text.compare(found + width, width, lineFeed) != 0) {
            text.replace(found, width, lineFeed);
        }
    }
    return text;
}

}  // namespace base
