// A delta is a list of edits that turn a base text into another text. Each edit starts with the
// varint 4 * N + kind, where kind is an `Edit`. The edit copies the next N bytes of the base text,
// and then replaces the rest of the current word (a run of letters, digits, '.', ':' and '-').
#include "kube/text_delta.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <functional>
#include <utility>
#include <vector>

namespace kube {
namespace {

enum class Edit : uint8_t {
    Literal,  // the new word follows, as a length and that many bytes
    Digits,   // only hexadecimal digits differ; the new digits follow, two per byte
    Repeat,   // reuses the word of an earlier edit; the distance back to that edit follows
    Rest,     // the texts diverge, and the rest of the text follows
};
constexpr size_t kEdits = 4;
constexpr size_t kRepeatWindow = 32;
constexpr std::string_view kDeltaDigits = "0123456789abcdef";

enum ByteClass : uint8_t { kInWord = 1, kGenerated = 2, kHexDigit = 4 };

constexpr auto kByteClasses = [] {
    std::array<uint8_t, 256> out{};
    auto mark = [&](std::string_view bytes, ByteClass with) {
        for (char byte : bytes) {
            out[static_cast<uint8_t>(byte)] |= static_cast<uint8_t>(kInWord | with);
        }
    };
    mark("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ.:", kInWord);
    mark("0123456789-", kGenerated);
    mark(kDeltaDigits, kHexDigit);
    return out;
}();

bool byteIs(ByteClass wanted, char byte) {
    return (kByteClasses[static_cast<uint8_t>(byte)] & wanted) != 0;
}

std::string_view takeBytes(std::string_view& from, size_t count) {
    auto out = from.substr(0, count);
    from.remove_prefix(out.size());
    return out;
}

std::string_view takeWord(std::string_view& from) {
    size_t length = 0;
    while (length < from.size() && byteIs(kInWord, from[length])) {
        ++length;
    }
    return takeBytes(from, length);
}

void putVarint(size_t number, std::string& out) {
    for (; number >= 0x80; number >>= 7U) {
        out += static_cast<char>(number | 0x80U);
    }
    out += static_cast<char>(number);
}

size_t takeVarint(std::string_view& from) {
    size_t out = 0;
    for (unsigned shift = 0;; shift += 7) {
        const size_t byte = static_cast<uint8_t>(takeBytes(from, 1).at(0));
        out |= (byte & 0x7fU) << shift;
        if (byte < 0x80) {
            return out;
        }
    }
}

bool differsInDigitsOnly(std::string_view old, std::string_view word) {
    return std::ranges::equal(old, word, [](char a, char b) {
        return a == b || (byteIs(kHexDigit, a) && byteIs(kHexDigit, b));
    });
}

void putDigits(std::string_view word, std::string& out) {
    size_t count = 0;
    for (char byte : word) {
        if (!byteIs(kHexDigit, byte)) {
            continue;
        }
        const size_t digit = kDeltaDigits.find(byte);
        if (count++ % 2 == 0) {
            out += static_cast<char>(digit);
        } else {
            out.back() = static_cast<char>(static_cast<uint8_t>(out.back()) | digit << 4U);
        }
    }
}

void takeDigits(std::string_view old, std::string_view& delta, std::string& out) {
    size_t count = 0;
    unsigned digits = 0;
    for (char byte : old) {
        if (byteIs(kHexDigit, byte)) {
            digits =
                count++ % 2 == 0 ? static_cast<uint8_t>(takeBytes(delta, 1).at(0)) : digits >> 4U;
            byte = kDeltaDigits[digits & 0xfU];
        }
        out += byte;
    }
}

}  // namespace

size_t shapeOf(std::string_view text) {
    std::string fixed(text.size(), '\0');
    size_t length = 0;
    size_t wordStart = 0;
    bool generated = false;
    for (char byte : text) {
        if (!byteIs(kInWord, byte)) {
            length = std::exchange(generated, false) ? wordStart : length;
            wordStart = length + 1;
        }
        generated = generated || byteIs(kGenerated, byte);
        fixed[length++] = byte;
    }
    fixed.resize(generated ? wordStart : length);
    return std::hash<std::string>()(fixed);
}

std::string deltaOf(std::string_view base, std::string_view text) {
    std::string out;
    std::vector<std::string_view> words;
    while (base != text) {
        const auto same = static_cast<size_t>(std::ranges::mismatch(base, text).in1 - base.begin());
        auto start = [&](Edit edit) { putVarint(same * kEdits + static_cast<size_t>(edit), out); };
        base.remove_prefix(same);
        text.remove_prefix(same);
        const auto old = takeWord(base);
        const auto word = takeWord(text);
        if (old.empty() && word.empty()) {
            start(Edit::Rest);
            return out.append(text);
        }
        const auto oldest =
            words.rbegin() + static_cast<long>(std::min(words.size(), kRepeatWindow));
        if (auto earlier = std::find(words.rbegin(), oldest, word); earlier != oldest) {
            start(Edit::Repeat);
            putVarint(static_cast<size_t>(earlier - words.rbegin()), out);
        } else if (differsInDigitsOnly(old, word)) {
            start(Edit::Digits);
            putDigits(word, out);
        } else {
            start(Edit::Literal);
            putVarint(word.size(), out);
            out += word;
        }
        words.push_back(word);
    }
    return out;
}

std::string applyDelta(std::string_view base, std::string_view delta) {
    std::string out;
    out.reserve(base.size() + delta.size());
    std::vector<std::pair<size_t, size_t>> words;  // each edit's start and length in `out`
    words.reserve(kRepeatWindow);
    while (!delta.empty()) {
        const size_t head = takeVarint(delta);
        out += takeBytes(base, head / kEdits);
        const auto old = takeWord(base);
        const size_t start = out.size();
        switch (static_cast<Edit>(head % kEdits)) {
            case Edit::Literal:
                out += takeBytes(delta, takeVarint(delta));
                break;
            case Edit::Digits:
                takeDigits(old, delta, out);
                break;
            case Edit::Repeat: {
                const auto [from, length] = words.at(words.size() - 1 - takeVarint(delta));
                out.append(out, from, length);
                break;
            }
            case Edit::Rest:
                base = std::exchange(delta, {});
                break;
        }
        words.emplace_back(start, out.size() - start);
    }
    out += base;
    return out;
}

}  // namespace kube
