// The result of a function that can fail. Exceptions from libraries are caught at the call.
//
//   auto port = parsePort("80");
//   if (!port) {
//       return base::fail("field `port`: " + port.error().message);
//   }
//   listen(*port);
#pragma once

#include <expected>
#include <stdexcept>
#include <string>
#include <utility>

namespace base {

// The default error: one line that a person can act on.
struct Error {
    std::string message;
};

inline std::unexpected<Error> fail(std::string message) {
    return std::unexpected(Error{std::move(message)});
}

// A std::expected that throws if code reads the value of a failed result, or the error of a
// successful one. Such a bug then fails only one reconcile, instead of being undefined behavior.
template <class T, class E = Error>
struct [[nodiscard]] Result : std::expected<T, E> {
    using std::expected<T, E>::expected;

    bool ok() const { return this->has_value(); }
    template <class Self>
    decltype(auto) operator*(this Self&& self) {
        return std::forward<Self>(self).value();
    }
    auto* operator->(this auto&& self) { return &self.value(); }
    // Accepts `value_or({})`, which Apple's std::expected does not.
    template <class U = T>
    T value_or(U&& other) const {
        return ok() ? this->value() : static_cast<T>(std::forward<U>(other));
    }
    template <class Self>
    decltype(auto) error(this Self&& self) {
        if (self.has_value()) {
            throw std::logic_error("the result is no error");
        }
        return std::forward<Self>(self).std::template expected<T, E>::error();
    }
};

using Status = Result<void>;

}  // namespace base
