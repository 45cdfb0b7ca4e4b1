// Delta encoding for texts that come from one template: only the words that differ are kept.
//
//   if (kube::shapeOf(pod) == kube::shapeOf(twin)) {
//       std::string delta = kube::deltaOf(pod, twin);    // UIDs, times and addresses
//       assert(kube::applyDelta(pod, delta) == twin);
//   }
//
// A general compressor finds the same matches but needs three times the bytes, because it spells
// out offsets, long runs and hexadecimal digits. The running time is linear in the size of the
// texts.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace kube {

// Returns a hash of the text that ignores generated values, meaning words with a digit or a hyphen.
size_t shapeOf(std::string_view text);

// Returns the delta from `base` to `text`. It is always correct, and short if their shapeOf() is
// equal.
std::string deltaOf(std::string_view base, std::string_view text);

// Restores the text. `delta` must come from deltaOf() with the same base.
std::string applyDelta(std::string_view base, std::string_view delta);

}  // namespace kube
