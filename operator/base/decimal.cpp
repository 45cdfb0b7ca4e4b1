#include "base/decimal.h"

#include <cerrno>
#include <cmath>
#include <cstdlib>
#include <string>

namespace base {

std::optional<double> decimalNumber(std::string_view text) {
    if (text.empty() || text.starts_with('+') ||
        text.find_first_not_of("0123456789.eE+-") != std::string_view::npos) {
        return std::nullopt;
    }
    // The kubectl plugin always uses the "C" locale, so strtod's decimal separator is ".".
    const std::string terminated(text);
    char* end = nullptr;
    errno = 0;
    const double value = std::strtod(terminated.c_str(), &end);
    const bool isOutOfRange = errno == ERANGE && (value == 0 || std::isinf(value));
    if (*end != '\0' || isOutOfRange) {
        return std::nullopt;
    }
    return value;
}

}  // namespace base
