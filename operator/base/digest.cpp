#include "base/digest.h"

#include <array>
#include <cstdint>
#include <cstdio>

namespace base {

// The digest is the 32-bit FNV-1a hash.
std::string shortDigest(std::string_view text) {
    uint32_t hash = 2166136261U;
    for (const char c : text) {
        hash = (hash ^ static_cast<unsigned char>(c)) * 16777619U;
    }
    std::array<char, 9> hex{};
    std::snprintf(hex.data(), hex.size(), "%08x", hash);
    return hex.data();
}

}  // namespace base
