// Finds `.` and `..` in a path, with which a request could leave the prefix that routed it.
#pragma once

#include <string>

namespace plan {

// Returns a regular expression for HAProxy's `path -i -m reg` that matches a `.` or `..` segment,
// also with percent-encoding or backslashes, which servers may accept. `moreEnds` lists further
// text that may end the segment: "|;" also matches "/..;".
inline std::string dotSegmentPattern(const std::string& moreEnds = "") {
    return R"('(/|%2f|\\|%5c)([.]|%2e){1,2}(/|%2f|\\|%5c|#|$)" + moreEnds + ")'";
}

}  // namespace plan
