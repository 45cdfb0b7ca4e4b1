// Compresses many similar texts by storing only their differences from earlier texts.
//
//   kube::TextPack pods;                       // one pack for each kind of object
//   kube::PackedText small = pods.pack(text);  // a tenth of the size, after the first similar pod
//   std::string again = small.text();
//
// Some texts become dictionaries, about one for each template that objects are made from. A pack
// keeps its most recently used dictionaries. Any other dictionary lives as long as a text refers to
// it. TextPack is not thread-safe. PackedText is immutable, so threads can share it.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace kube {

class PackedText {
  public:
    PackedText() = default;
    // Stores the text uncompressed.
    explicit PackedText(std::string text) : bytes_(std::move(text)) {}

    std::string text() const;
    // Returns the stored size in bytes.
    size_t size() const { return bytes_.size(); }

  private:
    friend class TextPack;
    struct Dictionary;

    std::string bytes_;
    std::shared_ptr<const Dictionary> dictionary_;  // null if `bytes_` is uncompressed
    uint32_t length_ = 0;                           // the uncompressed length
};

class TextPack {
  public:
    TextPack() = default;
    TextPack(const TextPack&) = delete;
    TextPack& operator=(const TextPack&) = delete;

    PackedText pack(std::string_view text);

  private:
    using Dictionaries = std::vector<std::shared_ptr<const PackedText::Dictionary>>;

    PackedText smallest(std::string_view text) const;
    void learn(std::string_view text);

    Dictionaries dictionaries_;  // most recently used first
    // The sum of packed size divided by length for all poorly packed texts since the last new
    // dictionary.
    double savedUp_ = 0;
};

}  // namespace kube
