// A small JPEG of an uploaded JPEG or PNG.
//
//   const shop::Thumbnail thumbnail = shop::thumbnailOf(bytes);
//   std::cout << (thumbnail.jpeg.empty() ? thumbnail.problem : "done");
//
// Transparent parts become white, and EXIF data is neither applied nor kept. Thread safety: pure.
#pragma once

#include <cstddef>
#include <string>

namespace shop {

// A small file can hold many pixels. This many take up to 100 MB to decode.
inline constexpr std::size_t kMostPixels = 13'000'000;
inline constexpr std::size_t kThumbnailSide = 240;

struct Thumbnail {
    std::string jpeg = {};
    std::string problem = {};  // for the visitor
};

Thumbnail thumbnailOf(const std::string& file);

}  // namespace shop
