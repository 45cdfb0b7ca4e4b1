// The options of `logs` that select lines.
#pragma once

#include <regex.h>

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "base/result.h"

namespace cli {

// Parses a duration such as "90s", "1h30m" or "2d". Returns nothing if the text is not valid.
std::optional<int64_t> durationSeconds(std::string_view text);

// An extended regular expression, as in `grep -E`. std::regex would overflow the stack on long lines.
class LinePattern {
  public:
    static base::Result<LinePattern> compile(const std::string& expression);

    // Whether the line matches. A default-constructed pattern matches every line.
    bool matches(const std::string& line) const;

  private:
    std::shared_ptr<regex_t> compiled_;
};

}  // namespace cli
