#include "base/digest.h"

#include <cstdint>
#include <format>

namespace base {

// The digest is the 32-bit FNV-1a hash.
std::string shortDigest(std::string_view text) {
    uint32_t hash = 2166136261U;
    for (const char c : text) {
        hash = (hash ^ static_cast<unsigned char>(c)) * 16777619U;
    }
    return std::format("{:08x}", hash);
}

}  // namespace base
