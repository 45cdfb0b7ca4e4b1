// Makes a JPEG thumbnail from an uploaded JPEG or PNG. Transparent parts become white, and EXIF
// data is neither applied nor kept.
#pragma once

#include <cstddef>
#include <string>

namespace shop {

// The pixel limit. A small file can hold many pixels, and this many take up to 100 MB to decode.
inline constexpr std::size_t kMostPixels = 13'000'000;
inline constexpr std::size_t kThumbnailSide = 240;

struct Thumbnail {
    std::string jpeg = {};
    std::string problem = {};  // an error message for the visitor, set if `jpeg` is empty
};

Thumbnail thumbnailOf(const std::string& file);

}  // namespace shop
