// The options of `logs` that choose lines. Thread safety: const members from any thread.
#pragma once

#include <regex.h>

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "base/result.h"

namespace cli {

// Of "90s", "1h30m" or "2d". Empty: it is no such duration.
std::optional<int64_t> durationSeconds(std::string_view text);

// An extended regular expression, as in `grep -E`. std::regex would overflow the stack on long lines.
class LinePattern {
  public:
    static base::Result<LinePattern> compile(const std::string& expression);

    // Without an expression, every line does.
    bool matches(const std::string& line) const;

  private:
    std::shared_ptr<regex_t> compiled_;
};

}  // namespace cli
