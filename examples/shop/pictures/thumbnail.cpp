#include "shop/pictures/thumbnail.h"

#include <png.h>
#include <turbojpeg.h>

#include <algorithm>
#include <array>
#include <memory>
#include <utility>
#include <vector>

namespace shop {
namespace {

constexpr std::size_t kChannels = 3;
constexpr int kQuality = 85;

enum class Decoded { Done, Unreadable, TooManyPixels };

struct Image {
    std::size_t width = 0;
    std::size_t height = 0;
    std::vector<unsigned char> rgb = {};

    // Resizes the image and fills it with white. Returns false if it would have too many pixels.
    bool resize(std::size_t newWidth, std::size_t newHeight) {
        if (newWidth * newHeight > kMostPixels) {
            return false;
        }
        width = newWidth;
        height = newHeight;
        rgb.assign(width * height * kChannels, 255);
        return true;
    }
};

using Codec = std::unique_ptr<void, int (*)(tjhandle)>;

Decoded decodePng(const std::string& file, Image& image) {
    png_image png{};
    png.version = PNG_IMAGE_VERSION;
    const std::unique_ptr<png_image, void (*)(png_imagep)> freed(&png, png_image_free);
    if (png_image_begin_read_from_memory(&png, file.data(), file.size()) == 0) {
        return Decoded::Unreadable;
    }
    if (!image.resize(png.width, png.height)) {
        return Decoded::TooManyPixels;
    }
    png.format = PNG_FORMAT_RGB;
    const png_color white{.red = 255, .green = 255, .blue = 255};
    return png_image_finish_read(&png, &white, image.rgb.data(), 0, nullptr) != 0
               ? Decoded::Done
               : Decoded::Unreadable;
}

Decoded decodeJpeg(const std::string& file, Image& image) {
    const Codec codec(tjInitDecompress(), tjDestroy);
    const auto* bytes = reinterpret_cast<const unsigned char*>(file.data());
    int width = 0;
    int height = 0;
    int sampling = 0;
    int colours = 0;
    if (tjDecompressHeader3(codec.get(), bytes, file.size(), &width, &height, &sampling,
                            &colours) != 0 ||
        width < 1 || height < 1) {
        return Decoded::Unreadable;
    }
    if (static_cast<std::size_t>(width) * static_cast<std::size_t>(height) > kMostPixels) {
        return Decoded::TooManyPixels;
    }
    // The decoder can shrink by eight itself, which saves most of the memory and time.
    const tjscalingfactor scale{
        .num = 1,
        .denom = std::cmp_greater_equal(std::max(width, height), 8 * kThumbnailSide) ? 8 : 1};
    width = TJSCALED(width, scale);
    height = TJSCALED(height, scale);
    image.resize(static_cast<std::size_t>(width), static_cast<std::size_t>(height));
    return tjDecompress2(codec.get(), bytes, file.size(), image.rgb.data(), width, 0, height,
                         TJPF_RGB, TJFLAG_LIMITSCANS | TJFLAG_STOPONWARNING) == 0
               ? Decoded::Done
               : Decoded::Unreadable;
}

// Sets a pixel of `small` to the mean of the pixels of `image` that it covers.
void average(const Image& image, Image& small, std::size_t x, std::size_t y) {
    std::array<std::size_t, kChannels> sums{};
    std::size_t count = 0;
    for (auto row = y * image.height / small.height; row < (y + 1) * image.height / small.height;
         ++row) {
        for (auto column = x * image.width / small.width;
             column < (x + 1) * image.width / small.width; ++column, ++count) {
            for (std::size_t channel = 0; channel < kChannels; ++channel) {
                sums[channel] += image.rgb[(row * image.width + column) * kChannels + channel];
            }
        }
    }
    for (std::size_t channel = 0; channel < kChannels; ++channel) {
        small.rgb[(y * small.width + x) * kChannels + channel] =
            static_cast<unsigned char>(sums[channel] / count);
    }
}

Image shrunk(const Image& image) {
    const std::size_t longer = std::max({image.width, image.height, kThumbnailSide});
    Image small;
    small.resize(std::max<std::size_t>(1, image.width * kThumbnailSide / longer),
                 std::max<std::size_t>(1, image.height * kThumbnailSide / longer));
    for (std::size_t y = 0; y < small.height; ++y) {
        for (std::size_t x = 0; x < small.width; ++x) {
            average(image, small, x, y);
        }
    }
    return small;
}

Thumbnail encoded(const Image& image) {
    const Codec codec(tjInitCompress(), tjDestroy);
    const auto width = static_cast<int>(image.width);
    const auto height = static_cast<int>(image.height);
    unsigned long size = tjBufSize(width, height, TJSAMP_444);
    std::string jpeg(size, '\0');
    auto* buffer = reinterpret_cast<unsigned char*>(jpeg.data());
    if (tjCompress2(codec.get(), image.rgb.data(), width, 0, height, TJPF_RGB, &buffer, &size,
                    TJSAMP_444, kQuality, TJFLAG_NOREALLOC) != 0) {
        return {.problem = "The thumbnail could not be encoded."};
    }
    return {.jpeg = jpeg.substr(0, size)};
}

}  // namespace

Thumbnail thumbnailOf(const std::string& file) {
    Image image;
    switch (file.starts_with("\x89PNG") ? decodePng(file, image) : decodeJpeg(file, image)) {
        case Decoded::Done:
            return encoded(shrunk(image));
        case Decoded::TooManyPixels:
            return {.problem = "The picture has more than 13 million pixels."};
        default:
            return {.problem = "The file is not a JPEG or PNG picture, or it is damaged."};
    }
}

}  // namespace shop
