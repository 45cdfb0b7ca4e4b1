// A Kubernetes quantity ("100m", "64Mi", "1.5", "12e6"). It is exact and comparable, and prints in
// the API server's canonical form.
//
//   base::Quantity::parse("1024Mi")->str()     // "1Gi"
//   base::sameQuantity("1000m", "1")           // true
//
// As in Kubernetes, values are rounded away from zero to billionths and capped at 2^63-1.
#pragma once

#include <compare>
#include <string>
#include <string_view>

#include "base/result.h"

namespace base {

class Quantity {
  public:
    // The notation of the parsed text. str() keeps it unless that would lose precision.
    enum class Form { Decimal, Binary, Exponent };  // 1.5k, 64Mi, 12e6

    // Parses a quantity. An error quotes the text and gives valid examples.
    static Result<Quantity> parse(std::string_view text);

    Quantity() = default;

    Form form() const { return form_; }
    // Returns the value in billionths.
    __int128 nanos() const { return nanos_; }
    bool negative() const { return nanos_ < 0; }
    // Returns the canonical form, which uses the largest suffix that needs no fraction. Equal
    // quantities of the same Form print the same.
    std::string str() const;

    // Compares values and ignores the notation, so "1000m" equals "1".
    bool operator==(const Quantity& other) const { return nanos_ == other.nanos_; }
    std::strong_ordering operator<=>(const Quantity& other) const;

  private:
    Quantity(__int128 nanos, Form form) : nanos_(nanos), form_(form) {}

    __int128 nanos_ = 0;
    Form form_ = Form::Decimal;
};

// True when both are the same text or the same quantity.
bool sameQuantity(std::string_view a, std::string_view b);

}  // namespace base
