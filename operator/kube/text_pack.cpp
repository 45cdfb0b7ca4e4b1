#include "kube/text_pack.h"

#include <lz4.h>

#include <algorithm>
#include <cstdlib>
#include <vector>

namespace kube {

struct PackedText::Dictionary {
    const std::string text;
};

namespace {

// Below it there is nothing to gain.
constexpr size_t kShortest = 128;
constexpr size_t kLongest = 1U << 20U;
// LZ4 looks back 64 KiB, and the start of a text has to reach the start of its dictionary.
constexpr size_t kLongestDictionary = 60U << 10U;
// The first text may be an odd one, and LZ4 finds little of a short text in a long dictionary.
constexpr size_t kFirstDictionary = 8U << 10U;
constexpr size_t kMostDictionaries = 32;
constexpr size_t kTries = 4;
// Poorly packed texts must have cost this many times a new dictionary. Texts that have nothing in
// common thus take about a quarter more.
constexpr double kPayback = 4;

// Names, UIDs and times differ even between twins.
bool packedWell(size_t packed, size_t length) {
    return packed <= 448 + length / 20;
}

// Empty where LZ4 fails.
std::string compress(std::string_view text, const std::string& dictionary) {
    LZ4_stream_t stream;
    LZ4_initStream(&stream, sizeof stream);
    LZ4_loadDict(&stream, dictionary.data(), static_cast<int>(dictionary.size()));
    std::vector<char> room(static_cast<size_t>(LZ4_compressBound(static_cast<int>(text.size()))));
    const int size =
        LZ4_compress_fast_continue(&stream, text.data(), room.data(), static_cast<int>(text.size()),
                                   static_cast<int>(room.size()), 1);
    return {room.data(), static_cast<size_t>(std::max(size, 0))};
}

}  // namespace

std::string PackedText::text() const {
    if (dictionary_ == nullptr) {
        return bytes_;
    }
    std::string out(length_, '\0');
    const auto& told = dictionary_->text;
    const int got = LZ4_decompress_safe_usingDict(
        bytes_.data(), out.data(), static_cast<int>(bytes_.size()), static_cast<int>(out.size()),
        told.data(), static_cast<int>(told.size()));
    return got == static_cast<int>(length_) ? out : std::string();
}

PackedText TextPack::pack(std::string_view text) {
    if (text.size() < kShortest || text.size() > kLongest) {
        return PackedText(std::string(text));
    }
    if (dictionaries_.empty()) {
        learn(text.substr(0, kFirstDictionary));
    }
    PackedText out = smallest(text);
    auto used = std::find(dictionaries_.begin(), dictionaries_.end(), out.dictionary_);
    if (used != dictionaries_.end()) {
        std::rotate(dictionaries_.begin(), used, used + 1);
    }
    if (!packedWell(out.size(), text.size())) {
        savedUp_ += static_cast<double>(out.size()) / static_cast<double>(text.size());
        if (savedUp_ >= kPayback) {
            learn(text);
        }
    }
    return out;
}

// Objects out of the same template are about equally long, so those dictionaries are tried first.
PackedText TextPack::smallest(std::string_view text) const {
    auto distance = [&](const auto& dictionary) {
        return std::abs(std::ssize(dictionary->text) - std::ssize(text));
    };
    Dictionaries nearest(std::min(kTries, dictionaries_.size()));
    std::partial_sort_copy(dictionaries_.begin(), dictionaries_.end(), nearest.begin(),
                           nearest.end(),
                           [&](const auto& a, const auto& b) { return distance(a) < distance(b); });
    PackedText out{std::string(text)};
    for (const auto& dictionary : nearest) {
        auto bytes = compress(text, dictionary->text);
        if (!bytes.empty() && bytes.size() < out.size()) {
            out.bytes_.swap(bytes);
            out.dictionary_ = dictionary;
            out.length_ = static_cast<uint32_t>(text.size());
        }
        if (packedWell(out.size(), text.size())) {
            break;
        }
    }
    return out;
}

void TextPack::learn(std::string_view text) {
    savedUp_ = 0;
    if (dictionaries_.size() == kMostDictionaries) {
        dictionaries_.pop_back();
    }
    dictionaries_.insert(dictionaries_.begin(),
                         std::make_shared<const PackedText::Dictionary>(PackedText::Dictionary{
                             .text = std::string(text.substr(0, kLongestDictionary))}));
}

}  // namespace kube
