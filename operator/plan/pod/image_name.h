// Normalizes the name of an image for a pod template.
#pragma once

#include <string>

namespace plan {

// Removes the tag from an image name that also has a digest. The digest alone decides what runs, so
// a new tag for the same digest would restart every pod for nothing.
inline std::string withoutRedundantTag(const std::string& image) {
    size_t digest = image.find('@');
    size_t tag = image.rfind(':', digest);
    size_t path = image.rfind('/', digest);
    bool tagged = digest != std::string::npos && tag != std::string::npos &&
                  (path == std::string::npos || tag > path);  // the colon is not a registry's port
    return tagged ? image.substr(0, tag) + image.substr(digest) : image;
}

}  // namespace plan
