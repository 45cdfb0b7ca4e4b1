// The name of an image as a pod template has it.
#pragma once

#include <string>

namespace plan {

// A digest alone says what runs. With a tag beside it, which is read by people only, another tag
// for the same digest would start every pod anew.
inline std::string withoutIdleTag(const std::string& image) {
    size_t digest = image.find('@');
    size_t tag = image.rfind(':', digest);
    size_t path = image.rfind('/', digest);
    bool tagged = digest != std::string::npos && tag != std::string::npos &&
                  (path == std::string::npos || tag > path);  // and no port of a registry
    return tagged ? image.substr(0, tag) + image.substr(digest) : image;
}

}  // namespace plan
