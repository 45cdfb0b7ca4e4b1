// Delta encoding for texts that come from one template: only the words that differ are kept.
//
//   if (kube::shapeOf(pod) == kube::shapeOf(twin)) {
//       std::string delta = kube::deltaOf(pod, twin);    // UIDs, times and addresses
//       assert(kube::applyDelta(pod, delta) == twin);
//   }
//
// A general compressor finds the same matches but takes three times the bytes: it spells out
// offsets, long runs and hexadecimal digits. Time is linear in the texts.
//
// Thread safety: pure functions.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace kube {

// A fingerprint that ignores words with a digit or a hyphen, which is what generated values have.
size_t shapeOf(std::string_view text);

// The delta is right for any two texts, and short for two of one shape.
std::string deltaOf(std::string_view base, std::string_view text);

// `delta` must come from deltaOf with the same base.
std::string applyDelta(std::string_view base, std::string_view delta);

}  // namespace kube
