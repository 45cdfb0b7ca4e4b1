#include "cli/common/terminal.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <iostream>
#include <string_view>
#include <utility>

namespace cli {
namespace {

constexpr char kEscape = '\033';
constexpr char kLead = '\xc2';  // of U+0080 to U+00BF in UTF-8
constexpr unsigned char kDelete = 0x7f;
constexpr unsigned char kFirstPrintable = 0x20;
constexpr unsigned char kLastControl = 0x9f;  // terminals obey U+0080 to U+009F, too
constexpr const char* kClear = "\033[H\033[2J";
constexpr std::array<std::string_view, 4> kColours{"\033[0m", "\033[1m", "\033[31m", "\033[32m"};

std::string escaped(char c) {
    constexpr std::string_view kHex = "0123456789abcdef";
    auto byte = static_cast<unsigned char>(c);
    return std::string("\\u00") + kHex[byte >> 4U] + kHex[byte & 15U];
}

bool isControl(char c) {
    auto byte = static_cast<unsigned char>(c);
    return (byte < kFirstPrintable && c != '\n' && c != '\t') || byte == kDelete;
}

bool beginsColour(std::string_view text) {
    return std::any_of(kColours.begin(), kColours.end(),
                       [&](std::string_view colour) { return colour.starts_with(text); });
}

}  // namespace

ShownText::ShownText(std::ostream& stream) : stream_(stream), target_(stream.rdbuf(this)) {}

ShownText::~ShownText() {
    for (char c : std::exchange(begun_, {})) {
        ready_ += isControl(c) ? escaped(c) : std::string(1, c);
    }
    pass();
    target_->pubsync();
    stream_.rdbuf(target_);
}

ShownText::int_type ShownText::overflow(int_type c) {
    if (traits_type::eq_int_type(c, traits_type::eof())) {
        return traits_type::not_eof(c);
    }
    take(traits_type::to_char_type(c));
    return pass() ? c : traits_type::eof();
}

std::streamsize ShownText::xsputn(const char* text, std::streamsize size) {
    for (char c : std::string_view(text, static_cast<size_t>(size))) {
        take(c);
    }
    return pass() ? size : 0;
}

int ShownText::sync() {
    return target_->pubsync();
}

void ShownText::take(char c) {
    if (!begun_.empty()) {
        takeMore(c);
    } else if (c == kEscape || c == kLead) {
        begun_ = c;
    } else {
        ready_ += isControl(c) ? escaped(c) : std::string(1, c);
    }
}

void ShownText::takeMore(char c) {
    if (begun_[0] == kLead) {
        auto byte = static_cast<unsigned char>(c);
        begun_.clear();
        if (byte > kDelete && byte <= kLastControl) {
            ready_ += escaped(c);
            return;
        }
        ready_ += kLead;
        take(c);
        return;
    }
    auto longer = begun_ + c;
    if (!beginsColour(longer)) {
        ready_ += escaped(kEscape) + begun_.substr(1);
        begun_.clear();
        take(c);
        return;
    }
    bool whole = c == 'm';
    ready_ += whole ? longer : "";
    begun_ = whole ? "" : longer;
}

bool ShownText::pass() {
    auto text = std::exchange(ready_, {});
    return target_->sputn(text.data(), std::ssize(text)) == std::ssize(text);
}

void clearScreen() {
    std::cout << std::flush;
    std::fputs(kClear, stdout);
    std::fflush(stdout);
}

}  // namespace cli
