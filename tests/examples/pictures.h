// Pictures for the shop's tests: red on the left, blue on the right.
#pragma once

#include <png.h>
#include <turbojpeg.h>

#include <array>
#include <string>
#include <vector>

namespace test {

struct Pixels {
    int width = 0;
    int height = 0;
    std::vector<unsigned char> rgba = {};

    // Returns 'r', 'b' or 'w' for red, blue or white, allowing for JPEG's losses, and otherwise
    // '?'.
    char colourAt(int x, int y) const {
        const auto at = static_cast<std::size_t>(y * width + x) * 4;
        const bool red = rgba.at(at) > 200;
        const bool blue = rgba.at(at + 2) > 200;
        if (rgba.at(at + 1) > 50) {
            return red && blue ? 'w' : '?';
        }
        return red == blue ? '?' : red ? 'r' : 'b';
    }
};

inline Pixels twoColours(int width, int height, unsigned char opacity = 255) {
    Pixels out{.width = width, .height = height};
    std::vector<unsigned char> row;
    for (int x = 0; x < width; ++x) {
        const auto pixel = x < width / 2 ? std::array<unsigned char, 4>{255, 0, 0, opacity}
                                         : std::array<unsigned char, 4>{0, 0, 255, opacity};
        row.insert(row.end(), pixel.begin(), pixel.end());
    }
    for (int y = 0; y < height; ++y) {
        out.rgba.insert(out.rgba.end(), row.begin(), row.end());
    }
    return out;
}

inline std::string asPng(const Pixels& pixels) {
    png_image png{};
    png.version = PNG_IMAGE_VERSION;
    png.width = static_cast<png_uint_32>(pixels.width);
    png.height = static_cast<png_uint_32>(pixels.height);
    png.format = PNG_FORMAT_RGBA;
    png.flags = PNG_IMAGE_FLAG_FAST;
    png_alloc_size_t size = 4UL * 1024 * 1024;
    std::string file(size, '\0');
    png_image_write_to_memory(&png, file.data(), &size, 0, pixels.rgba.data(), 0, nullptr);
    return file.substr(0, size);
}

inline std::string asJpeg(const Pixels& pixels) {
    tjhandle codec = tjInitCompress();
    unsigned char* bytes = nullptr;
    unsigned long size = 0;
    tjCompress2(codec, pixels.rgba.data(), pixels.width, 0, pixels.height, TJPF_RGBA, &bytes, &size,
                TJSAMP_420, 90, 0);
    std::string file(bytes, bytes + size);
    tjFree(bytes);
    tjDestroy(codec);
    return file;
}

// Decodes a JPEG. The result is empty if the file is not one.
inline Pixels fromJpeg(const std::string& file) {
    tjhandle codec = tjInitDecompress();
    const auto* bytes = reinterpret_cast<const unsigned char*>(file.data());
    Pixels out;
    int unused = 0;
    tjDecompressHeader3(codec, bytes, file.size(), &out.width, &out.height, &unused, &unused);
    out.rgba.resize(static_cast<std::size_t>(out.width) * static_cast<std::size_t>(out.height) * 4);
    tjDecompress2(codec, bytes, file.size(), out.rgba.data(), 0, 0, 0, TJPF_RGBA, 0);
    tjDestroy(codec);
    return out;
}

}  // namespace test
