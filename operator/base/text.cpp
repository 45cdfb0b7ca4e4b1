#include "base/text.h"

namespace base {

std::string oneLine(std::string_view text) {
    static constexpr char kHex[] = "0123456789abcdef";
    std::string out;
    for (const char c : text) {
        const auto byte = static_cast<unsigned char>(c);
        constexpr unsigned char kFirstPrintable = 0x20;
        constexpr unsigned char kDelete = 0x7f;
        if (c == '\n' || c == '\r' || c == '\t') {
            out += c == '\n' ? "\\n" : c == '\r' ? "\\r" : "\\t";
        } else if (byte < kFirstPrintable || byte == kDelete) {
            out += {'\\', 'x', kHex[byte >> 4U], kHex[byte & 15U]};
        } else {
            out += c;
        }
    }
    return out;
}

std::string cutUtf8(std::string_view text, size_t bytes) {
    constexpr unsigned kKindOfByte = 0xc0;
    constexpr unsigned kContinuation = 0x80;
    while (bytes > 0 && bytes < text.size() &&
           (static_cast<unsigned char>(text[bytes]) & kKindOfByte) == kContinuation) {
        --bytes;
    }
    return std::string(text.substr(0, bytes));
}

}  // namespace base
