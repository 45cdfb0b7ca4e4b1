// The result of a function that can fail. Exceptions are caught at the library that throws them.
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

// A std::expected whose accessors throw if the other side is set. The controller confines such a
// defect to one reconcile, while the standard's accessors would have undefined behavior.
template <class T, class E = Error>
struct [[nodiscard]] Result : std::expected<T, E> {
    using std::expected<T, E>::expected;

    bool ok() const { return this->has_value(); }
    template <class Self>
    decltype(auto) operator*(this Self&& self) {
        return std::forward<Self>(self).value();
    }
    auto* operator->(this auto&& self) { return &self.value(); }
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
