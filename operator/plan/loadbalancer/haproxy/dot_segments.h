// Finds `.` and `..` in a path, with which a request could leave the prefix that routed it.
#pragma once

#include <string>

namespace plan {

// Returns a regular expression for `path -i -m reg` that matches a dot segment. It covers encoded
// forms and backslashes, which servers may accept. `moreEnds` adds alternatives that end a segment,
// such as "|;".
inline std::string dotSegmentPattern(const std::string& moreEnds = "") {
    return R"('(/|%2f|\\|%5c)([.]|%2e){1,2}(/|%2f|\\|%5c|#|$)" + moreEnds + ")'";
}

}  // namespace plan
