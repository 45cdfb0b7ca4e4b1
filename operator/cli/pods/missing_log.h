// Detects an error message in place of a log. The kubelet sends the status 200 before it opens the
// log, so if the container has been removed meanwhile, the error arrives as the body.
#pragma once

#include <string_view>

namespace cli {

inline bool isErrorInPlaceOfLog(std::string_view body) {
    return body.starts_with("unable to retrieve container logs") ||
           body.starts_with("failed to try resolving symlinks") ||
           body.starts_with("failed to open log file");
}

}  // namespace cli
