#include "plan/common/image_tag.h"

#include <charconv>

namespace plan {

Version versionIn(std::string_view text) {
    constexpr size_t kMostNumbers = 3;
    Version out;
    while (out.size() < kMostNumbers) {
        uint16_t number = 0;
        const auto [next, error] = std::from_chars(text.data(), text.data() + text.size(), number);
        if (error != std::errc()) {
            break;
        }
        out.push_back(number);
        text.remove_prefix(static_cast<size_t>(next - text.data()));
        if (!text.starts_with('.')) {
            break;
        }
        text.remove_prefix(1);
    }
    return out;
}

std::string seriesText(const Version& version) {
    return version.size() < 2 ? "" : std::to_string(version[0]) + "." + std::to_string(version[1]);
}

ImageTag imageTagOf(std::string_view image) {
    image = image.substr(0, image.find('@'));
    image.remove_prefix(image.rfind('/') + 1);
    const size_t colon = image.find(':');
    const auto tag = colon == std::string_view::npos ? "" : image.substr(colon + 1);
    return {.program = std::string(image.substr(0, colon)),
            .version = versionIn(tag),
            .text = std::string(tag)};
}

}  // namespace plan
