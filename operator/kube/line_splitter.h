// Splits a stream of bytes into lines, however the stream is chunked. A line that lies within one
// chunk is not copied. Not thread-safe.
#pragma once

#include <functional>
#include <string>
#include <string_view>

namespace kube {

class LineSplitter {
  public:
    explicit LineSplitter(size_t maxLine) : maxLine_(maxLine) {}

    // Calls `onLine` with each completed, non-empty line, without its '\n'. Returns false if a line
    // exceeds the limit, after which feed() must not be called again.
    bool feed(std::string_view bytes, const std::function<void(std::string_view)>& onLine);
    // Returns true if the bytes fed so far end in the middle of a line.
    bool unfinished() const { return !tail_.empty(); }

  private:
    size_t maxLine_;
    std::string tail_;
};

}  // namespace kube
