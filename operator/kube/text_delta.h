// Delta encoding for similar texts, such as the JSON of two pods of one Deployment. A delta holds
// only the words that differ. The running time is linear in the size of the texts.
//
//   if (kube::shapeOf(podA) == kube::shapeOf(podB)) {
//       std::string delta = kube::deltaOf(podA, podB);    // UIDs, times and addresses
//       assert(kube::applyDelta(podA, delta) == podB);
//   }
//
// A general-purpose compressor needs three times the bytes, because it encodes offsets, long
// matches and hexadecimal digits less compactly.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace kube {

// Returns a hash of the text that ignores generated values, meaning words with a digit or a hyphen.
size_t shapeOf(std::string_view text);

// Returns the delta from `base` to `text`. It is short if both have the same shapeOf().
std::string deltaOf(std::string_view base, std::string_view text);

// Restores the text. `delta` must come from deltaOf() with the same base.
std::string applyDelta(std::string_view base, std::string_view delta);

}  // namespace kube
