#include "base/text.h"

#include <boost/algorithm/string.hpp>
#include <boost/locale/utf.hpp>
#include <format>
#include <iterator>
#include <locale>

namespace base {

std::string oneLine(std::string_view text) {
    std::string out;
    for (const char c : text) {
        const auto byte = static_cast<unsigned char>(c);
        constexpr unsigned char kFirstPrintable = 0x20;
        constexpr unsigned char kDelete = 0x7f;
        if (c == '\n' || c == '\r' || c == '\t') {
            out += c == '\n' ? "\\n" : c == '\r' ? "\\r" : "\\t";
        } else if (byte < kFirstPrintable || byte == kDelete) {
            out += std::format("\\x{:02x}", byte);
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

size_t findInvalidUtf8(std::string_view text) {
    namespace utf = boost::locale::utf;
    for (auto next = text.begin(); next != text.end();) {
        const auto offset = static_cast<size_t>(next - text.begin());
        if (!utf::is_valid_codepoint(utf::utf_traits<char>::decode(next, text.end()))) {
            return offset;
        }
    }
    return std::string_view::npos;
}

bool isUtf8(std::string_view text) {
    return findInvalidUtf8(text) == std::string_view::npos;
}

void appendUtf8(std::string& text, char32_t codePoint) {
    boost::locale::utf::utf_traits<char>::encode(codePoint, std::back_inserter(text));
}

std::string lowerCase(std::string text) {
    boost::algorithm::to_lower(text, std::locale::classic());
    return text;
}

std::string upperCase(std::string text) {
    boost::algorithm::to_upper(text, std::locale::classic());
    return text;
}

std::string trimmed(std::string_view text) {
    return boost::algorithm::trim_copy(std::string(text), std::locale::classic());
}

std::vector<std::string> split(std::string_view text, std::string_view separators) {
    std::vector<std::string> parts;
    boost::algorithm::split(parts, text, [&](char c) { return separators.contains(c); });
    return parts;
}

std::string join(const std::vector<std::string>& parts, std::string_view separator) {
    return boost::algorithm::join(parts, separator);
}

}  // namespace base
