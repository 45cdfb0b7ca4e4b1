// The kubelet sends the status 200 before it opens a container's log. If it has removed that
// container meanwhile, the body is its error message.
#pragma once

#include <string_view>

namespace cli {

inline bool isErrorInPlaceOfLog(std::string_view body) {
    return body.starts_with("unable to retrieve container logs") ||
           body.starts_with("failed to try resolving symlinks") ||
           body.starts_with("failed to open log file");
}

}  // namespace cli
