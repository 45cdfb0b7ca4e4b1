#pragma once

#include <optional>
#include <utility>

namespace api {

class StatusFields;

// An object of a status that may be absent. An absent object reads as one with default values, so
// `status.web->scaling->held->reason` needs no checks. Writers use edit().
template <class T>
class Part {
  public:
    Part() = default;
    Part(T value) : value_(std::move(value)) {}

    explicit operator bool() const { return value_.has_value(); }
    const T& operator*() const {
        static const T kAbsent{};
        return value_ ? *value_ : kAbsent;
    }
    const T* operator->() const { return &**this; }
    bool operator==(const Part&) const = default;

    // Returns the object, and creates it if it is absent.
    T& edit() { return value_ ? *value_ : value_.emplace(); }
    void reset() { value_.reset(); }

  private:
    friend class StatusFields;
    std::optional<T> value_;
};

}  // namespace api
