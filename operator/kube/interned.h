// An immutable string whose equal values share one copy in memory. It suits values that many
// objects repeat, such as an index key. Comparing two Interned values compares only their
// addresses. It is as thread-safe as a shared_ptr to a constant.
#pragma once

#include <compare>
#include <cstddef>
#include <iosfwd>
#include <string>
#include <string_view>
#include <utility>

namespace kube {

class Interned {
  public:
    Interned() noexcept = default;  // the empty string
    Interned(std::string_view text);
    Interned(const std::string& text) : Interned(std::string_view(text)) {}
    Interned(const char* text) : Interned(std::string_view(text)) {}
    Interned(const Interned& other) noexcept;
    Interned(Interned&& other) noexcept : entry_(std::exchange(other.entry_, nullptr)) {}
    Interned& operator=(Interned other) noexcept {
        std::swap(entry_, other.entry_);
        return *this;
    }
    ~Interned();

    const std::string& str() const;
    operator const std::string&() const { return str(); }
    bool empty() const { return entry_ == nullptr; }
    // Returns a cheap sort key that groups equal strings. The order is not alphabetical.
    const void* address() const { return entry_; }

    // Returns the number of distinct interned strings in the process.
    static size_t count();

    friend bool operator==(const Interned& a, const Interned& b) { return a.entry_ == b.entry_; }
    friend bool operator==(const Interned& a, std::string_view b) { return a.str() == b; }
    friend bool operator==(const Interned& a, const std::string& b) { return a.str() == b; }
    friend bool operator==(const Interned& a, const char* b) { return a.str() == b; }
    friend std::string operator+(const Interned& a, std::string_view b) {
        return std::string(a.str()).append(b);
    }
    friend std::string operator+(std::string a, const Interned& b) {
        return std::move(a.append(b.str()));
    }
    friend std::ostream& operator<<(std::ostream& out, const Interned& text);

  private:
    struct Entry;
    class Pool;
    Entry* entry_ = nullptr;
};

}  // namespace kube
