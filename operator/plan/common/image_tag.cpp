#include "plan/common/image_tag.h"

#include "base/decimal.h"
#include "base/text.h"

namespace plan {

Version versionIn(std::string_view text) {
    constexpr size_t kMostNumbers = 3;
    Version out;
    for (const auto& part : base::split(text, ".")) {
        if (const auto number = base::leadingNumber<uint16_t>(part)) {
            out.push_back(*number);
        }
        if (out.size() == kMostNumbers || !base::wholeNumber<uint16_t>(part)) {
            break;
        }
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
